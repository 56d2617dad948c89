// SPDX-License-Identifier: Apache-2.0

package main

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// A member that misses a broadcast may have to wait for its own probe or for an exchange of the full state. At 100 members,
// a round of probes takes 100 s, and a new member starts its first exchange after 90 to 120 s.
const repairTimeout = 5 * time.Minute

// Members are numbered in the order of their start, and leave in that order.
var firstStaying, falseEvents atomic.Int64

// subscriber is one member of a rollout, and its view of the others.
type subscriber struct {
	list  *memberlist.Memberlist
	meta  []byte
	mutex sync.Mutex
	live  map[int]bool // false once a member has gone
}

func (s *subscriber) NodeMeta(int) []byte             { return s.meta }
func (s *subscriber) NotifyMsg([]byte)                {}
func (s *subscriber) GetBroadcasts(int, int) [][]byte { return nil }
func (s *subscriber) LocalState(bool) []byte          { return nil }
func (s *subscriber) MergeRemoteState([]byte, bool)   {}
func (s *subscriber) NotifyUpdate(*memberlist.Node)   {}

func (s *subscriber) NotifyJoin(other *memberlist.Node) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	number := int(other.Port) - *base
	if _, wasSeen := s.live[number]; wasSeen {
		falseEvents.Add(1)
	}
	s.live[number] = true
}

// NotifyLeave is called for a death too, so only that of a running member counts as false.
func (s *subscriber) NotifyLeave(other *memberlist.Node) {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	number := int(other.Port) - *base
	if int64(number) >= firstStaying.Load() {
		falseEvents.Add(1)
	}
	s.live[number] = false
}

func (s *subscriber) seesExactlyTheStaying() bool {
	s.mutex.Lock()
	defer s.mutex.Unlock()
	count := 0
	for number, isLive := range s.live {
		if isLive && int64(number) < firstStaying.Load() {
			return false
		}
		if isLive {
			count++
		}
	}
	return count == *size
}

func randomText(length int) string {
	bytes := make([]byte, length)
	_, err := rand.Read(bytes)
	check(err)
	return base64.URLEncoding.EncodeToString(bytes)[:length]
}

func subscribe(number, seed int) *subscriber {
	s := &subscriber{meta: []byte(randomText(5 * (11 + 20))), live: map[int]bool{}}
	config := memberlist.DefaultLANConfig()
	config.Name = randomText(41)
	config.BindAddr, config.BindPort = "127.0.0.1", *base+number
	config.AdvertiseAddr, config.AdvertisePort = config.BindAddr, config.BindPort
	config.LogOutput = io.Discard
	config.Delegate, config.Events = s, s
	var err error
	s.list, err = memberlist.Create(config)
	check(err)
	go s.join(seed)
	return s
}

func (s *subscriber) join(seed int) {
	_, err := s.list.Join([]string{fmt.Sprintf("127.0.0.1:%d", *base+seed)})
	check(err)
}

func (s *subscriber) leave() {
	s.list.Leave(5 * time.Second)
	s.list.Shutdown()
}

// runRollout runs the workload of `gossip bench rollout`.
func runRollout() {
	var members []*subscriber
	agree := func() bool {
		for _, s := range members[firstStaying.Load():] {
			if !s.seesExactlyTheStaying() {
				return false
			}
		}
		return true
	}
	for number := 0; number < *size; number++ {
		members = append(members, subscribe(number, 0))
	}
	if !until(5*time.Second, agree) {
		// The start is not measured, so it need not wait for the periodic exchange.
		for _, s := range members[1:] {
			s.join(0)
		}
	}
	if !until(repairTimeout, agree) {
		check(fmt.Errorf("the members did not all join within %v", repairTimeout))
	}
	time.Sleep(time.Duration(*settle) * time.Second)

	falseEvents.Store(0)
	span := time.Duration(*seconds) * time.Second
	bytes, cpu, from := loopbackBytes(), cpuSeconds(), time.Now()
	for number := 0; number < *size; number++ {
		time.Sleep(time.Until(from.Add(span * time.Duration(number+1) / time.Duration(*size))))
		firstStaying.Add(1)
		go members[number].leave()
		members = append(members, subscribe(*size+number, number+*size/2))
	}
	replaced := time.Now()
	result := map[string]any{"bench": "memberlist-rollout", "n": *size, "cpu_s": cpuSeconds() - cpu, "agreed_ms": nil}
	result["bytes_per_node_s"] = (loopbackBytes() - bytes) / replaced.Sub(from).Seconds() / float64(*size)
	time.AfterFunc(time.Duration(*settle)*time.Second, func() { printDisagreements(members) })
	if until(repairTimeout, agree) {
		result["agreed_ms"] = millis(time.Since(replaced))
	}
	time.Sleep(time.Until(replaced.Add(time.Duration(*settle) * time.Second)))
	result["false_events"] = falseEvents.Load()
	line, err := json.Marshal(result)
	check(err)
	fmt.Println(string(line))
}

// printDisagreements names the joins and leaves that the staying members have missed.
func printDisagreements(members []*subscriber) {
	for i, s := range members[*size:] {
		s.mutex.Lock()
		for other := range members {
			if s.live[other] != (other >= *size) {
				fmt.Fprintf(os.Stderr, "memberlist: member %d still has live=%t for member %d\n", *size+i, s.live[other], other)
			}
		}
		s.mutex.Unlock()
	}
}

func loopbackBytes() float64 {
	table, err := os.ReadFile("/proc/net/dev")
	check(err)
	_, counters, _ := strings.Cut(string(table), " lo:")
	bytes, err := strconv.ParseFloat(strings.Fields(counters)[0], 64)
	check(err)
	return bytes
}
