# SPDX-License-Identifier: Apache-2.0
"""The rows of benchmarks/breadth. Prints lines for table.awk.

    breadth.py TURNS ROWS SIDES LOG_DIRECTORY CLASS_PATH RELEASE RELEASE_CLASS_PATH CONSUL_COLUMN

docs/internals/benchmark-runs.md describes the method.
"""
import re
import selectors
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

from servers import CHANGES, Consul, Gossip

TURN_SECONDS = 0.15
WARM_UP_SECONDS = 2
FIRST_WARM_UP_SECONDS = 15
CLIENTS = 1000
NANOS = {"ns": 1, "µs": 1e3, "ms": 1e6}

LARGE = ("gossip", "release")
GOSSIP = (*LARGE, "small")
ALL = (*GOSSIP, "consul")


@dataclass
class Row:
    """repeat(server, seconds, is_measured) does the work for about that time, and returns how often."""

    name: str
    sides: tuple
    repeat: Callable
    begin: Callable = lambda server: None
    end: Callable = lambda server: None
    unit: str = "µs"


def java(operation, batch=1):
    return lambda server, seconds, is_measured: batch * server.run(operation, seconds)


def requests(step, settles=True):
    def repeat(server, seconds, is_measured):
        deadline, count = time.monotonic() + seconds, 0
        while count == 0 or time.monotonic() < deadline:
            step(server)
            count += 1
            if settles and is_measured:
                server.settle()
        return count
    return repeat


def offer(server):
    server.offer("changing")


def write(server):
    server.write()


def offer_and_get_it(server):
    server.offer("s0")
    server.get(server.service_path("s0"))


def offer_write_and_get(server):
    offer_and_get_it(server)
    server.write()


def then_get(change, path):
    return requests(lambda server: (change(server), server.get(path)))


def poll(path):
    return requests(lambda server: server.get(path(server)), settles=False)


def conditional_poll(name, path):
    headers = {}

    def begin(server):
        headers[server] = f"If-None-Match: {server.call('GET', path)[0]['etag']}\r\n"
    return Row(name, GOSSIP, requests(lambda server: server.call("GET", path, headers[server], expected=(304,)), settles=False), begin)


def beside_polls(name, change, path):
    def begin(server):
        for client in range(CLIENTS):
            server.hold(path(server, client))

    def end(server):
        with selectors.DefaultSelector() as waiting:
            for client in server.clients:
                waiting.register(client.socket, selectors.EVENT_READ)
            if waiting.select(0):
                raise RuntimeError(f"a long poll of {server.column} has returned, so the figure is wrong")
    return Row(name, (*LARGE, "consul"), requests(change), begin, end)


def polled_table(name, prefix):
    """One client keeps a table of 1,000 keys with a long poll, which each write ends."""
    def hold(server, status, fields, body):
        if status != 200:
            raise RuntimeError(f"a long poll of {server.column} has ended with {status}, so the figure is wrong")
        server.await_change(server.clients[0], server.table_path(prefix), fields)
        server.settle()
        return body

    def begin(server):
        if server.table_size(hold(server, *server.connect().call("GET", server.table_path(prefix)))) != 1000:
            raise RuntimeError(f"{server.column} does not list 1,000 keys")

    def step(server):
        server.write(f"{prefix}{next(CHANGES) * 37 % 1000:03}")
        hold(server, *server.clients[0].response())
    return Row(name, ("gossip", "consul"), requests(step), begin)


def beside_watchers(name, change, kind):
    return Row(name, LARGE, requests(change), lambda server: server.run(f"watch-{kind}"), lambda server: server.run("unwatch"))


def to_streams(name, operation):
    def begin(server):
        for _ in range(CLIENTS):
            server.connect().send("GET", "/api/v1/events")
            if server.clients[-1].head()[0] != 200:
                raise RuntimeError(f"{server.column} has refused an event stream")

    def step(server):
        server.run(operation)
        server.settle()
        for client in server.clients:
            while b'"last ' not in client.chunk():
                pass
    return Row(name, LARGE, requests(step), begin, unit="ms")


ROWS = [
    Row("an offer", ALL, requests(offer)),
    Row("a write", ALL, requests(write)),
    Row("an offer, then `GET` of its service", ALL, requests(offer_and_get_it)),
    beside_polls("an offer beside 1,000 long polls of other services", offer, lambda server, n: server.service_path(f"s{n}")),
    beside_polls("a write beside 1,000 long polls of other keys", write, lambda server, n: server.keys_path(f"other/{n}/")),
    Row("an offer, then `GET` of all services", GOSSIP, then_get(offer, "/api/v1/services")),
    Row("an offer, then `GET` of all offers", GOSSIP, then_get(offer, "/api/v1/offers")),
    Row("an offer, then `GET` of the members", GOSSIP, then_get(offer, "/api/v1/members")),
    Row("an offer, then `GET` of the findings", GOSSIP, then_get(offer, "/api/v1/findings")),
    Row("an offer, then `GET /metrics`", ("gossip", "small"), then_get(offer, "/metrics")),
    Row("a write, then `GET` of all keys", GOSSIP, then_get(write, "/api/v1/keys")),
    Row("a poll of an unchanged service", ALL, poll(lambda server: server.service_path("s1"))),
    Row("a poll of the unchanged members", ALL, poll(lambda server: server.members_path)),
    conditional_poll("a poll of the unchanged members with their tag", "/api/v1/members?state=live&on=data"),
    Row("a poll of ten unchanged keys", ALL, poll(lambda server: server.keys_path("tenant/100001"))),
    polled_table("a write, and the long poll of a table of 1,000 keys that it ends", "tenant/1009"),
    to_streams("a write to 1,000 event streams", "set"),
    to_streams("100 writes to 1,000 event streams", "burst"),
    beside_watchers("an offer beside 1,000 `onProviders` of other services", offer, "providers"),
    beside_watchers("a write beside 1,000 `onProviders`", write, "providers"),
    beside_watchers("a write beside 1,000 `onKeys` of other keys", write, "keys"),
    Row("Java: `next`", LARGE, java("next", 1000), unit="ns"),
    Row("Java: `where(…).next`", LARGE, java("where-next", 1000), unit="ns"),
    Row("Java: an offer, then `next`", GOSSIP, java("offer-next")),
    Row("Java: an offer, then `owner`", GOSSIP, java("offer-owner")),
    Row("Java: a death, then `owner`", GOSSIP, java("death-owner")),
    Row("Java: a call with `balancedClient`", LARGE, java("call")),
    Row("Java: an offer, then a call with `balancedClient`", GOSSIP, java("offer-call")),
    Row("Java: `get`", LARGE, java("get")),
    Row("Java: `set` in a burst", GOSSIP, java("burst", 100)),
    Row("Java: `set`, then `snapshot`", GOSSIP, java("snapshot")),
    Row("JSON on the event bus: `get`", LARGE, java("json-get")),
    Row("JSON on the event bus: `set`", GOSSIP, java("json-set")),
    Row("JSON on the event bus: a write, then `members`", GOSSIP, java("json-members")),
]
COMMANDS = ["members", "services", "keys"]

# These come last, because their members stay in the measured process.
CLUSTERED_ROWS = [
    Row("cluster manager: a request to an event bus service", LARGE, java("bus-request", 100)),
    Row("cluster manager: a read of a map", GOSSIP, java("map-get", 100), unit="ns"),
    Row("cluster manager: a read of one of 500 session attributes", LARGE, java("session-read")),
    Row("cluster manager: a change of one of 500 session attributes", LARGE, java("session-change")),
]


def report(name, unit, values):
    """Prints the lowest value of each column. Only Consul has two."""
    for column in dict.fromkeys(column for column, _ in values):
        print(name, column, unit, f"{min(value for other, value in values if other == column):.3f}", sep="\t", flush=True)


def in_turns(servers, turns):
    for turn in range(turns):
        first = turn % len(servers)
        yield from servers[first:] + servers[:first]


def warm_up(repeat, server, max_seconds):
    """Repeats some work until the JIT compilers have been nearly idle for three turns in a row."""
    deadline, quiet_turns = time.monotonic() + max_seconds, 0
    while quiet_turns < 3:
        compiling, working = server.compiler_cpu_nanos(), server.cpu_nanos()
        repeat(server, TURN_SECONDS, False)
        is_quiet = 50 * (server.compiler_cpu_nanos() - compiling) < server.cpu_nanos() - working
        quiet_turns = quiet_turns + 1 if is_quiet else 0
        if time.monotonic() > deadline:
            break
    server.settle()


def measure(row, servers, turns, warm_up_seconds, allocation_columns):
    for server in servers:
        row.begin(server)
        warm_up(row.repeat, server, warm_up_seconds)
    nanos, allocated, count = ({server: 0 for server in servers} for _ in range(3))
    for server in in_turns(servers, turns):
        allocated[server] -= server.allocated_bytes()
        nanos[server] -= server.cpu_nanos()
        count[server] += row.repeat(server, TURN_SECONDS, True)
        server.settle()
        nanos[server] += server.cpu_nanos()
        allocated[server] += server.allocated_bytes()
    for server in servers:
        row.end(server)
        server.disconnect()
    report(row.name, row.unit, [(server.column, nanos[server] / count[server] / NANOS[row.unit]) for server in servers] + [
        (allocation_columns[server], allocated[server] / count[server] / 1000) for server in servers if server in allocation_columns])


def main(turns, rows, sides, logs, class_path, release, release_class_path, consul):
    logs, warms_up, turns = Path(logs), turns != "smoke", 1 if turns == "smoke" else int(turns)
    starters = [
        ("gossip", lambda: Gossip("gossip", 10000, logs, class_path, 100)),
        ("small", lambda: Gossip("100 offers", 11000, logs, class_path, 1)),
        ("release", lambda: Gossip(release, 12000, logs, release_class_path, 100)),
        # The first keeps its log in the heap, but indents its responses.
        ("consul", lambda: Consul(consul, 13000, logs, ["-dev"], 100)),
        ("consul", lambda: Consul(consul, 14000, logs, ["-server", "-bootstrap", "-data-dir=/dev/shm/consul"], 100)),
    ]
    side_of = {start(): side for side, start in starters if re.search(sides, side)}
    allocation_columns = {server: "allocated kB" if side == "gossip" else f"{release} allocated kB"
                          for server, side in side_of.items() if side in LARGE}

    def servers_for(name, wanted):
        return [server for server, side in side_of.items() if side in wanted and re.search(rows, name)]

    def measure_heap(name, *paths):
        for server in servers_for(name, GOSSIP):
            for path in paths:
                server.get(path)
            server.disconnect()
        report(name, "MB", [(server.column, server.ask("heap") / 1e6) for server in servers_for(name, GOSSIP)])

    def measure_rows(all_rows):
        for row in all_rows:
            if servers := servers_for(row.name, row.sides):
                measure(row, servers, turns, WARM_UP_SECONDS * warms_up, allocation_columns)

    for server in side_of:
        server.populate()
        server.disconnect()
    measure_heap("the heap")
    measure_heap("the heap after `GET` of all services and offers", "/api/v1/services", "/api/v1/offers")
    for server in side_of:
        warm_up(requests(offer_write_and_get), server, FIRST_WARM_UP_SECONDS * warms_up)
        server.disconnect()
    measure_rows(ROWS)
    for command in COMMANDS:
        name = f"the command `{command}`"
        report(name, "ms", [(server.column, server.command_cpu_nanos(server.command(command)) / 1e6) for server in servers_for(name, ALL) * 2])
    measure_rows(CLUSTERED_ROWS)
    for server in side_of:
        if server.providers("s1") != max(1, server.peers // 10):
            raise RuntimeError(f"{server.column} has lost providers during the run, so its figures are wrong")


if __name__ == "__main__":
    main(*sys.argv[1:])
