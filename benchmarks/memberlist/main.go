// SPDX-License-Identifier: Apache-2.0

// A cluster of hashicorp/memberlist in one process over loopback, with default settings. It runs the workload of
// `gossip bench news`, and prints one JSON line with the same field names.
package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand"
	"net"
	"os"
	"sort"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/hashicorp/memberlist"
)

var (
	size        = flag.Int("n", 100, "members")
	base        = flag.Int("base", 30000, "first port")
	joinTimeout = flag.Int("join-timeout", 60, "seconds")
	settle      = flag.Int("settle", 3, "seconds between joining and rest")
	seconds     = flag.Int("seconds", 15, "of rest that are measured")
	trials      = flag.Int("spread", 10, "broadcasts")
	newcomers   = flag.Int("newcomers", 0, "members that come later, one by one")
	lossy       = flag.Int("lossy", 0, "broadcasts while a tenth of the datagrams is lost")
	patience    = flag.Int("patience", 20, "seconds for a broadcast or a newcomer")
	kills       = flag.Int("kills", 3, "members that end without a word")
)

// sent counts all UDP bytes, and the TCP bytes of both directions at the side that opened the connection.
var sent atomic.Int64

var datagrams, dropPermille atomic.Int64

// passes counts a datagram, unless the simulated packet loss drops it.
func passes(b []byte) bool {
	if rand.Int63n(1000) < dropPermille.Load() {
		return false
	}
	datagrams.Add(1)
	sent.Add(int64(len(b)))
	return true
}

type countingTransport struct{ *memberlist.NetTransport }

func (t *countingTransport) WriteTo(b []byte, address string) (time.Time, error) {
	if !passes(b) {
		return time.Now(), nil
	}
	return t.NetTransport.WriteTo(b, address)
}

func (t *countingTransport) WriteToAddress(b []byte, address memberlist.Address) (time.Time, error) {
	if !passes(b) {
		return time.Now(), nil
	}
	return t.NetTransport.WriteToAddress(b, address)
}

func (t *countingTransport) DialTimeout(address string, patience time.Duration) (net.Conn, error) {
	return counted(t.NetTransport.DialTimeout(address, patience))
}

func (t *countingTransport) DialAddressTimeout(address memberlist.Address, patience time.Duration) (net.Conn, error) {
	return counted(t.NetTransport.DialAddressTimeout(address, patience))
}

type countingConnection struct{ net.Conn }

func counted(connection net.Conn, err error) (net.Conn, error) {
	if err != nil {
		return nil, err
	}
	return &countingConnection{connection}, nil
}

func (c *countingConnection) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	sent.Add(int64(n))
	return n, err
}

func (c *countingConnection) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	sent.Add(int64(n))
	return n, err
}

type broadcast []byte

func (b broadcast) Invalidates(memberlist.Broadcast) bool { return false }
func (b broadcast) Message() []byte                       { return b }
func (b broadcast) Finished()                             {}

// member is one member and its view of the others. Each forwards every broadcast once, as serf does.
type member struct {
	name   string
	list   *memberlist.Memberlist
	queue  *memberlist.TransmitLimitedQueue
	gone   bool
	live   atomic.Int32
	losses atomic.Int64
	mutex  sync.Mutex
	lost   map[string]time.Time
	heard  map[string]time.Time
}

func (m *member) NodeMeta(int) []byte { return nil }
func (m *member) NotifyMsg(message []byte) {
	text := string(message)
	m.mutex.Lock()
	_, known := m.heard[text]
	if !known {
		m.heard[text] = time.Now()
	}
	m.mutex.Unlock()
	if !known {
		m.queue.QueueBroadcast(broadcast(text))
	}
}
func (m *member) GetBroadcasts(overhead, limit int) [][]byte {
	return m.queue.GetBroadcasts(overhead, limit)
}
func (m *member) LocalState(bool) []byte        { return nil }
func (m *member) MergeRemoteState([]byte, bool) {}
func (m *member) NotifyJoin(other *memberlist.Node) {
	m.live.Add(1)
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.heard[other.Name] = time.Now()
}
func (m *member) NotifyUpdate(*memberlist.Node) {}
func (m *member) NotifyLeave(other *memberlist.Node) {
	m.live.Add(-1)
	m.losses.Add(1)
	m.mutex.Lock()
	defer m.mutex.Unlock()
	m.lost[other.Name] = time.Now()
}

func (m *member) when(times map[string]time.Time, what string) (time.Time, bool) {
	m.mutex.Lock()
	defer m.mutex.Unlock()
	at, known := times[what]
	return at, known
}

func start(i int) *member {
	m := &member{name: fmt.Sprintf("node-%04d", i), lost: map[string]time.Time{}, heard: map[string]time.Time{}}
	config := memberlist.DefaultLANConfig()
	config.Name = m.name
	config.BindAddr, config.BindPort = "127.0.0.1", *base+i
	config.AdvertiseAddr, config.AdvertisePort = "127.0.0.1", *base+i
	config.LogOutput = io.Discard
	config.Delegate, config.Events = m, m
	m.queue = &memberlist.TransmitLimitedQueue{
		NumNodes:       func() int { return *size },
		RetransmitMult: config.RetransmitMult,
	}
	transport, err := memberlist.NewNetTransport(&memberlist.NetTransportConfig{
		BindAddrs: []string{config.BindAddr},
		BindPort:  config.BindPort,
		Logger:    log.New(io.Discard, "", 0),
	})
	check(err)
	config.Transport = &countingTransport{transport}
	m.list, err = memberlist.Create(config)
	check(err)
	return m
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, "memberlist:", err)
		os.Exit(1)
	}
}

func main() {
	flag.Parse()
	if flag.Arg(0) == "member" {
		runMember(flag.Arg(1), flag.Arg(2))
		return
	}
	if flag.Arg(0) == "rollout" {
		runRollout()
		return
	}
	began, cpuBefore := time.Now(), cpuSeconds()
	members := make([]*member, *size)
	for i := range members {
		members[i] = start(i)
	}
	for _, m := range members[1:] {
		go m.join()
	}
	joined := allSeeAll(members)
	result := map[string]any{"bench": "memberlist-cluster", "n": *size, "join_ms": nil, "join_cpu_s": cpuSeconds() - cpuBefore}
	if joined {
		result["join_ms"] = millis(time.Since(began))
	}
	time.Sleep(time.Duration(*settle) * time.Second)

	datagrams.Store(0)
	bytes, losses, cpu, from := sent.Load(), allLosses(members), cpuSeconds(), time.Now()
	time.Sleep(time.Duration(*seconds) * time.Second)
	took := time.Since(from).Seconds()
	result["cpu_pct"] = (cpuSeconds() - cpu) / took * 100
	result["bytes_per_node_s"] = float64(sent.Load()-bytes) / took / float64(*size)
	result["msgs_per_node_s"] = float64(datagrams.Load()) / took / float64(*size)
	result["false_positives"] = allLosses(members) - losses
	result["rss_mib"] = residentMebibytes()
	result["write_ms"] = median(spread(members, *trials), *trials)
	dropPermille.Store(100)
	result["write_loss_10_ms"] = median(spread(members, *lossy), *lossy)
	dropPermille.Store(0)
	var times []float64
	for trial := 0; trial < *newcomers; trial++ {
		from := time.Now()
		newcomer := start(len(members))
		go newcomer.join()
		members = append(members, newcomer)
		if until(time.Duration(*patience)*time.Second, func() bool { return allKnow(members, newcomer) }) {
			times = append(times, millis(time.Since(from)))
		}
	}
	result["newcomer_ms"] = median(times, *newcomers)
	// A killed process only falls silent, because memberlist keeps no connection open.
	result["silent_ms"] = median(detect(members), *kills)
	result["killed_ms"] = result["silent_ms"]
	line, err := json.Marshal(result)
	check(err)
	fmt.Println(string(line))
}

func (m *member) join() {
	m.list.Join([]string{fmt.Sprintf("127.0.0.1:%d", *base)})
}

func allSeeAll(members []*member) bool {
	return until(time.Duration(*joinTimeout)*time.Second, func() bool {
		for _, m := range members {
			if int(m.live.Load()) != len(members) {
				return false
			}
		}
		return true
	})
}

// allKnow reports whether a new member and all others see each other.
func allKnow(members []*member, newcomer *member) bool {
	for _, m := range members {
		if _, known := m.when(m.heard, newcomer.name); !known {
			return false
		}
	}
	return int(newcomer.live.Load()) == len(members)
}

// spread measures how long broadcasts by random members take to reach the last member.
func spread(members []*member, trials int) []float64 {
	var times []float64
	for trial := 0; trial < trials; trial++ {
		time.Sleep(time.Duration(50+rand.Intn(200)) * time.Millisecond)
		message := fmt.Sprintf("spread-%d=small value", rand.Int31())
		from := time.Now()
		members[rand.Intn(len(members))].NotifyMsg([]byte(message))
		times = append(times, toTheLast(members, from, time.Duration(*patience)*time.Second, func(m *member) (time.Time, bool) {
			return m.when(m.heard, message)
		})...)
	}
	return times
}

// detect measures how long it takes until the last member has detected a silent failure.
func detect(members []*member) []float64 {
	var times []float64
	for trial := 0; trial < *kills; trial++ {
		victim := members[len(members)-1-trial]
		victim.gone = true
		from := time.Now()
		go victim.list.Shutdown() // without a graceful leave
		times = append(times, toTheLast(members, from, 30*time.Second, func(m *member) (time.Time, bool) {
			return m.when(m.lost, victim.name)
		})...)
		time.Sleep(500 * time.Millisecond)
	}
	return times
}

// toTheLast waits until all running members have seen an event. A timeout gives no result.
func toTheLast(members []*member, from time.Time, patience time.Duration, seen func(*member) (time.Time, bool)) []float64 {
	last := from
	isSeen := until(patience, func() bool {
		for _, m := range members {
			if m.gone {
				continue
			}
			at, known := seen(m)
			if !known || at.Before(from) {
				return false
			}
			if at.After(last) {
				last = at
			}
		}
		return true
	})
	if !isSeen {
		return nil
	}
	return []float64{millis(last.Sub(from))}
}

func until(patience time.Duration, condition func() bool) bool {
	for limit := time.Now().Add(patience); time.Now().Before(limit); time.Sleep(2 * time.Millisecond) {
		if condition() {
			return true
		}
	}
	return false
}

// median sorts timeouts after all other values.
func median(times []float64, trials int) any {
	if len(times) <= trials/2 {
		return nil
	}
	sort.Float64s(times)
	return times[trials/2]
}

func allLosses(members []*member) int64 {
	var sum int64
	for _, m := range members {
		sum += m.losses.Load()
	}
	return sum
}

func cpuSeconds() float64 {
	var usage syscall.Rusage
	check(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return float64(usage.Utime.Sec+usage.Stime.Sec) + float64(usage.Utime.Usec+usage.Stime.Usec)/1e6
}

func residentMebibytes() int {
	fields, err := os.ReadFile("/proc/self/statm")
	check(err)
	pages, err := strconv.Atoi(strings.Fields(string(fields))[1])
	check(err)
	return pages * os.Getpagesize() >> 20
}

func millis(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }
