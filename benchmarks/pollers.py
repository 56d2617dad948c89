# SPDX-License-Identifier: Apache-2.0
"""Measures one side of benchmarks/consul on a new cluster, and prints lines for table.awk.

    pollers.py gossip|leader|follower COLUMN LOG_DIRECTORY polls|providers

docs/internals/benchmark-runs.md describes the method. The members are numbered from 0.
"""
import base64
import contextlib
import http.client
import json
import os
import re
import select
import signal
import socket
import statistics
import subprocess
import sys
import tempfile
import time
import uuid
from pathlib import Path

MEMBERS = 3
MANY = 1000
TIMEOUT_SECONDS = 60


def port(member):
    return 8500 + member


class Client:
    """A connection that stays open. It does little work, because it shares the cores with the members."""

    def __init__(self, member):
        self.socket = socket.create_connection(("127.0.0.1", port(member)), TIMEOUT_SECONDS)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)

    def send(self, path, headers="", method="GET", body=""):
        self.socket.sendall(f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\n{headers}\r\n{body}".encode())

    def receive(self):
        with http.client.HTTPResponse(self.socket) as response:
            response.begin()
            body = response.read()
        if response.status not in (200, 201, 204):
            raise OSError(f"status {response.status}: {body!r}")
        return response.headers, json.loads(body or "null")

    def close(self):
        self.socket.close()


def get(member, path):
    with contextlib.closing(Client(member)) as client:
        client.send(path)
        return client.receive()


class Gossip:
    warm_up_seconds = 15
    write_path = "/api/v1/keys/color"
    keys_path = "/api/v1/members/m0/keys?prefix=color&on=data"
    members_path = "/api/v1/members?state=live&on=data"
    providers_path = "/api/v1/services/orders?format=json"

    def command(self, member, directory):
        return [os.environ["PROGRAM"], "node", "--node-id", f"m{member}",
                "--listen-addr", f"127.0.0.1:{port(member)}", "--seed", f"127.0.0.1:{port(0)}"]

    def writer_and_reader(self):
        return 0, 1

    def long_poll(self, path, headers):
        return f"{path}&wait=60s", f"If-None-Match: {headers['ETag']}\r\n"

    def values(self, body):
        return [entry["value"] for entry in body["keys"]]

    def member_count(self, body):
        return len(body["members"])

    def offer(self, service_port):
        return "PUT", f"/api/v1/services/orders/{service_port}?expires=10m", ""

    def withdrawal(self, service_port):
        return "DELETE", f"/api/v1/services/orders/{service_port}", ""

    def ports(self, body):
        return {int(provider["address"].rpartition(":")[2]) for provider in body["providers"]}


class Consul:
    warm_up_seconds = 1
    write_path = "/v1/kv/color"
    keys_path = "/v1/kv/color?recurse&stale"
    members_path = "/v1/health/state/passing?stale"
    providers_path = "/v1/health/service/orders?passing&stale"

    def __init__(self, reads_at_leader):
        self.reads_at_leader = reads_at_leader

    def command(self, member, directory):
        role = ["-server", f"-bootstrap-expect={MEMBERS}"] if member < MEMBERS else []
        return [os.environ["CONSUL"], "agent", *role, f"-node=m{member}", f"-bind=127.0.0.{member + 1}",
                f"-http-port={port(member)}", "-dns-port=-1", "-retry-join=127.0.0.1", "-retry-interval=200ms",
                f"-data-dir={directory}", "-hcl=disable_update_check=true",
                "-hcl=limits{http_max_conns_per_client=0}", "-hcl=performance{raft_multiplier=1}"]

    def writer_and_reader(self):
        leader = int(re.fullmatch(r"127\.0\.0\.(\d):\d+", get(0, "/v1/status/leader")[1])[1]) - 1
        follower = (leader + 1) % MEMBERS
        return (follower, leader) if self.reads_at_leader else (leader, follower)

    def long_poll(self, path, headers):
        return f"{path}&wait=60s&index={headers['X-Consul-Index']}", ""

    def values(self, body):
        return [base64.b64decode(entry["Value"]).decode() for entry in body]

    def member_count(self, body):
        return len(body)

    def offer(self, service_port):
        return "PUT", "/v1/agent/service/register", json.dumps({"ID": str(service_port), "Name": "orders", "Port": service_port})

    def withdrawal(self, service_port):
        return "PUT", f"/v1/agent/service/deregister/{service_port}", ""

    def ports(self, body):
        return {entry["Service"]["Port"] for entry in body}


def await_body(member, path, is_expected):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while time.monotonic() < deadline:
        try:
            last = get(member, path)[1]
            if is_expected(last):
                return
        except OSError as starting:
            last = starting
        time.sleep(0.2)
    raise TimeoutError(f"the last response of member {member} to {path} was: {last}")


def time_responses(pollers, cause):
    """Returns the time before the cause, and the time at which each poller had begun to receive a response."""
    with select.epoll() as readable:
        for poller in pollers:
            readable.register(poller.socket, select.EPOLLIN | select.EPOLLONESHOT)
        waiting = len(pollers)
        begin = time.perf_counter()
        cause()
        while waiting:
            ready = readable.poll(TIMEOUT_SECONDS)
            if not ready:
                raise TimeoutError(f"{waiting} of {len(pollers)} pollers got no response")
            waiting -= len(ready)
        return begin, time.perf_counter()


class Cluster:
    """The members of one side. One of them takes the writes, and another one, the reader, takes all polls."""

    def __init__(self, side, logs, cleanup):
        self.side, self.logs, self.cleanup = side, logs, cleanup
        self.processes = []
        for _ in range(MEMBERS):
            self.start_member()
        for member in range(MEMBERS):
            await_body(member, side.members_path, self.has_members(MEMBERS))
        self.writer, self.reader = side.writer_and_reader()
        self.writes, self.reads = Client(self.writer), Client(self.reader)
        self.put("first")
        await_body(self.reader, side.keys_path, self.has_value("first"))

    def start_member(self):
        member = len(self.processes)
        directory = self.cleanup.enter_context(tempfile.TemporaryDirectory(dir="/dev/shm"))
        with open(self.logs / f"m{member}.log", "w") as log:
            command = ["setpriv", "--pdeathsig", "KILL", *self.side.command(member, directory)]
            process = self.cleanup.enter_context(subprocess.Popen(command, stdout=log, stderr=log))
        self.cleanup.callback(process.kill)
        self.processes.append(process)

    def has_members(self, count):
        return lambda body: self.side.member_count(body) == count

    def has_value(self, value):
        return lambda body: self.side.values(body) == [value]

    def read(self, path):
        self.reads.send(path)
        return self.reads.receive()

    def send_write(self, value):
        self.writes.send(self.side.write_path, f"Content-Type: text/plain\r\nContent-Length: {len(value)}\r\n", "PUT", value)

    def put(self, value):
        self.send_write(value)
        self.writes.receive()

    def millis_until_known(self, pollers, path, cause, is_known, settles=True):
        """Holds a long poll for each poller, and times a cause. A poller that is woken by something else polls again."""
        headers, body = self.read(path)
        if is_known(body):
            raise RuntimeError(f"{path} showed the change before its cause: {body}")
        request = self.side.long_poll(path, headers)
        for poller in pollers:
            poller.send(*request)
        if settles:
            self.read(path)  # queues behind the polls
            time.sleep(0.05 + len(pollers) / 5000)
        begin, end = time_responses(pollers, cause)
        while pollers := [poller for poller in pollers if self.polls_again(poller, path, is_known)]:
            _, end = time_responses(pollers, lambda: None)
        return (end - begin) * 1000

    def polls_again(self, poller, path, is_known):
        headers, body = poller.receive()
        if is_known(body):
            return False
        poller.send(*self.side.long_poll(path, headers))
        return True

    def write(self, pollers, settles=True):
        value = uuid.uuid4().hex
        millis = self.millis_until_known(pollers, self.side.keys_path, lambda: self.send_write(value), self.has_value(value), settles)
        self.writes.receive()
        return millis

    def join(self, pollers):
        return self.millis_until_known(pollers, self.side.members_path, self.start_member, self.has_members(MEMBERS + 1))

    def kill(self, pollers):
        return self.millis_until_known(pollers, self.side.members_path, self.processes[-1].kill, self.has_members(MEMBERS))

    def has_ports(self, ports):
        return lambda body: self.side.ports(body) == ports

    def change_providers(self, pollers, client, request, ports):
        method, path, body = request
        millis = self.millis_until_known(
            pollers, self.side.providers_path, lambda: client.send(path, f"Content-Length: {len(body)}\r\n", method, body), self.has_ports(ports))
        client.receive()
        return millis

    def polls(self, seconds):
        """Returns the polls per second, and the reader's CPU time for each in microseconds."""
        before = self.cpu_seconds()
        url = f"http://127.0.0.1:{port(self.reader)}{self.side.members_path}"
        report = subprocess.check_output(["wrk", "-t1", "-c32", f"-d{seconds}s", "--timeout", f"{TIMEOUT_SECONDS}s", url], text=True)
        if "Non-2xx" in report or "Socket errors" in report:
            raise RuntimeError(f"polls failed: {report}")
        count = int(re.search(r"(\d+) requests in", report)[1])
        return float(re.search(r"Requests/sec:\s+(\S+)", report)[1]), (self.cpu_seconds() - before) * 1e6 / count

    def cpu_seconds(self):
        user, system = self.proc_file("stat").rpartition(")")[2].split()[11:13]
        return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")

    def resident_mib(self):
        return int(re.search(r"VmRSS:\s+(\d+)", self.proc_file("status"))[1]) / 1024

    def proc_file(self, name):
        return Path(f"/proc/{self.processes[self.reader].pid}/{name}").read_text()


def measure_polls(cluster):
    """Yields the rows of the table, each with its unit and value."""
    def median_write(pollers, writes):
        return statistics.median(cluster.write(pollers) for _ in range(writes))

    time.sleep(2)  # the work of the start ends
    yield "resident memory after the start", "MiB", cluster.resident_mib()
    one = [Client(cluster.reader)]
    yield "a write reaches 1 poller, cold", "ms", median_write(one, 21)
    many = [Client(cluster.reader) for _ in range(MANY)]
    yield "a write reaches 1,000 pollers, cold", "ms", median_write(many, 5)

    cluster.polls(cluster.side.warm_up_seconds)
    rate, micros = cluster.polls(3)
    yield "polls of the member list", "requests/s", rate
    yield "CPU time per poll", "µs", micros

    warm = time.monotonic() + cluster.side.warm_up_seconds
    while time.monotonic() < warm:
        for value in range(10):  # more than the pollers can follow
            cluster.put(str(value))
        cluster.write(many[:50], settles=False)
    yield "a write reaches 1 poller, warm", "ms", median_write(one, 21)
    yield "a write reaches 1,000 pollers, warm", "ms", median_write(many, 9)
    yield "resident memory after the load", "MiB", cluster.resident_mib()

    for name, pollers in ("1 poller", one), ("1,000 pollers", many):
        yield f"a join reaches {name}, process start included", "ms", cluster.join(pollers)
        time.sleep(1)  # the failure detectors get to know the new member
        yield f"a kill reaches {name}", "ms", cluster.kill(pollers)


def measure_providers(cluster):
    """Yields the rows for a service whose provider at port 1 stays, while another at port 2 comes and goes."""
    side, one = cluster.side, [Client(cluster.reader)]
    await_body(cluster.reader, side.providers_path, cluster.has_ports(set()))
    cluster.change_providers(one, cluster.writes, side.offer(1), {1})
    offers, withdrawals = [], []
    for _ in range(21):
        offers.append(cluster.change_providers(one, cluster.writes, side.offer(2), {1, 2}))
        withdrawals.append(cluster.change_providers(one, cluster.writes, side.withdrawal(2), {1}))
    yield "an offer reaches a caller", "ms", statistics.median(offers)
    yield "a withdrawal reaches a caller", "ms", statistics.median(withdrawals)

    for name, fault in ("kill", signal.SIGKILL), ("freeze", signal.SIGSTOP):
        cluster.join(one)
        member, process = len(cluster.processes) - 1, cluster.processes[-1]
        await_body(member, side.providers_path, cluster.has_ports({1}))
        cluster.change_providers(one, Client(member), side.offer(2), {1, 2})
        time.sleep(5)  # the failure detectors get to know the new member
        yield f"a {name} reaches a caller", "ms", cluster.millis_until_known(
            one, side.providers_path, lambda: process.send_signal(fault), cluster.has_ports({1}))


def main(name, column, logs, work):
    measure = {"polls": measure_polls, "providers": measure_providers}[work]
    side = {"gossip": Gossip(), "leader": Consul(reads_at_leader=True), "follower": Consul(reads_at_leader=False)}[name]
    with contextlib.ExitStack() as cleanup:
        cluster = Cluster(side, Path(logs), cleanup)
        for row, unit, value in measure(cluster):
            print(row, column, unit, f"{value:.2f}", sep="\t", flush=True)
        if side.writer_and_reader() != (cluster.writer, cluster.reader):
            raise RuntimeError("the leader changed during the run; repeat it on an idle machine")


if __name__ == "__main__":
    main(*sys.argv[1:])
