// SPDX-License-Identifier: Apache-2.0

// Writes to the leader of an etcd cluster through etcd's own gRPC client. The arguments are the endpoints of all members.
// It executes the commands of DurableMember that measure speed, in the line protocol of MemberProgram.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	etcd "go.etcd.io/etcd/client/v3"
)

type command struct {
	Command                          string
	ID, Writers, Millis, Keys, Bytes int
}

func main() {
	client := connectToLeader(os.Args[1:])
	respond(0, 0)
	input := json.NewDecoder(os.Stdin)
	for {
		var next command
		if input.Decode(&next) != nil {
			return
		}
		begin := time.Now()
		times := write(client, next)
		if next.Command == "throughput" {
			respond(next.ID, int64(float64(len(times))/time.Since(begin).Seconds()))
		} else {
			slices.Sort(times)
			respond(next.ID, times[len(times)/2].Nanoseconds())
		}
	}
}

func respond(id int, value int64) {
	fmt.Printf(`{"id":%d,"result":{"value":%d}}`+"\n", id, value)
}

func connectToLeader(endpoints []string) *etcd.Client {
	for attempt := range 120 {
		endpoint := endpoints[attempt%len(endpoints)]
		client, err := etcd.New(etcd.Config{Endpoints: []string{endpoint}})
		if err != nil {
			log.Fatal(err)
		}
		limit, cancel := context.WithTimeout(context.Background(), time.Second)
		status, err := client.Status(limit, endpoint)
		cancel()
		if err == nil && status.Leader == status.Header.MemberId {
			return client
		}
		client.Close()
		time.Sleep(200 * time.Millisecond)
	}
	log.Fatal("etcd elected no leader")
	return nil
}

// write returns the duration of each write.
func write(client *etcd.Client, load command) []time.Duration {
	end := time.Now().Add(time.Duration(load.Millis) * time.Millisecond)
	value := strings.Repeat("x", load.Bytes)
	times := make([][]time.Duration, load.Writers)
	var count atomic.Int64
	var writers sync.WaitGroup
	for writer := range times {
		writers.Go(func() {
			for len(times[writer]) == 0 || time.Now().Before(end) {
				begin := time.Now()
				if _, err := client.Put(context.Background(), fmt.Sprint("key", count.Add(1)%int64(load.Keys)), value); err != nil {
					log.Fatal(err)
				}
				times[writer] = append(times[writer], time.Since(begin))
			}
		})
	}
	writers.Wait()
	return slices.Concat(times...)
}
