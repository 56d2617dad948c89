// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"net/netip"
	"os"
	"time"

	"github.com/hashicorp/memberlist"
)

type verdicts struct{}

func (verdicts) NotifyJoin(other *memberlist.Node)  { report("live", other) }
func (verdicts) NotifyLeave(other *memberlist.Node) { report("dead", other) }
func (verdicts) NotifyUpdate(*memberlist.Node)      {}

func report(verdict string, other *memberlist.Node) {
	send(0, "event", map[string]any{"millis": time.Now().UnixMilli(), "outcome": verdict + " " + other.Name})
}

// acknowledge responds to a command, or with the id 0 reports readiness.
func acknowledge(id int) {
	send(id, "result", map[string]any{"value": 0})
}

// send prints a message in the format of the class MemberProgram.
func send(id int, kind string, body map[string]any) {
	line, err := json.Marshal(map[string]any{"id": id, kind: body})
	check(err)
	fmt.Println(string(line))
}

// runMember runs one member for `testing/system/detection`, with the input and output of the class DetectionMember.
func runMember(address, seed string) {
	own := netip.MustParseAddrPort(address)
	config := memberlist.DefaultLANConfig()
	config.Name = address
	config.BindAddr, config.BindPort = own.Addr().String(), int(own.Port())
	config.AdvertiseAddr, config.AdvertisePort = config.BindAddr, config.BindPort
	config.Events = verdicts{}
	list, err := memberlist.Create(config)
	check(err)
	if address != seed {
		_, err = list.Join([]string{seed})
		check(err)
	}
	acknowledge(0)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var request struct {
			ID      int
			Command string
		}
		check(json.Unmarshal(input.Bytes(), &request))
		if request.Command == "rejoin" {
			go list.Join([]string{seed})
		}
		acknowledge(request.ID)
	}
}
