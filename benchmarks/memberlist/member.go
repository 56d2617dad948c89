// SPDX-License-Identifier: Apache-2.0

package main

import (
	"bufio"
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
	fmt.Println(time.Now().UnixMilli(), verdict, other.Name)
}

// runMember runs one member for `.ci/detection`, with the input and output of the class DetectionMember.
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
	fmt.Println("done 0")
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		if input.Text() == "rejoin" {
			go list.Join([]string{seed})
		}
		fmt.Println("done 0")
	}
}
