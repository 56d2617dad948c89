# SPDX-License-Identifier: Apache-2.0
"""The servers that breadth.py and footprint.py measure, and their use of the CPU."""
import base64
import itertools
import json
import os
import socket
import subprocess
import time
from pathlib import Path

SUPERVISED = ["setpriv", "--pdeathsig", "KILL"]
TIMEOUT_SECONDS = 180
OFFERS_EACH = 100
CHANGES = itertools.count()


def eventually(condition, failure):
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while True:
        try:
            if condition():
                return
        except ConnectionError:
            pass
        if time.monotonic() > deadline:
            raise TimeoutError(failure)
        time.sleep(0.1)


class Connection:
    """An HTTP/1.1 client that takes little of the machine."""

    def __init__(self, port):
        self.port = port
        self.socket = socket.create_connection(("127.0.0.1", port), TIMEOUT_SECONDS)
        self.input = self.socket.makefile("rb")

    def send(self, method, path, headers="", body=""):
        length = f"Content-Length: {len(body)}\r\n" if body else ""
        self.socket.sendall(f"{method} {path} HTTP/1.1\r\nHost: 127.0.0.1:{self.port}\r\n{headers}{length}\r\n{body}".encode())

    def head(self):
        status = self.input.readline()
        if not status:
            raise ConnectionError("the server has closed the connection")
        lines = iter(self.input.readline, b"\r\n")
        return int(status[9:12]), {name.lower(): value.strip() for name, value in (line.decode().split(":", 1) for line in lines)}

    def chunk(self):
        return self.input.read(int(self.input.readline(), 16) + 2)[:-2]

    def call(self, method, path, headers="", body=""):
        self.send(method, path, headers, body)
        return self.response()

    def response(self):
        status, fields = self.head()
        if "transfer-encoding" in fields:
            return status, fields, b"".join(iter(self.chunk, b""))
        return status, fields, self.input.read(int(fields.get("content-length", 0)))

    def close(self):
        self.input.close()
        self.socket.close()


class Server:
    """A process with an HTTP port. A row's set-up adds to its clients, which stay connected until the row ends."""

    def __init__(self, column, port, command, logs):
        self.column, self.port, self.clients, self.connection = column, port, [], None
        with open(logs / f"{port}.log", "w") as log:
            self.process = subprocess.Popen(SUPERVISED + command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=log, text=True)
        self.tasks = Path(f"/proc/{self.process.pid}/task")

    def call(self, method, path, headers="", body="", expected=(200, 201, 204)):
        self.connection = self.connection or Connection(self.port)
        status, fields, content = self.connection.call(method, path, headers, body)
        if status not in expected:
            raise ConnectionError(f"{self.column} answered {method} {path} with {status}: {content[:200]}")
        return fields, content

    def get(self, path):
        return self.call("GET", path)[1]

    def connect(self):
        self.clients.append(Connection(self.port))
        return self.clients[-1]

    def hold(self, path):
        self.await_change(self.connect(), path, self.call("GET", path)[0])

    def disconnect(self):
        for client in filter(None, [self.connection, *self.clients]):
            client.close()
        self.clients, self.connection = [], None

    def ask(self, line):
        print(line, file=self.process.stdin, flush=True)
        return int(self.process.stdout.readline())

    def threads(self, file):
        for task in os.listdir(self.tasks):
            try:
                descriptor = os.open(f"{self.tasks}/{task}/{file}", os.O_RDONLY)
                try:
                    yield task, os.read(descriptor, 64)
                finally:
                    os.close(descriptor)
            except (FileNotFoundError, ProcessLookupError):  # the thread has ended
                pass

    def process_cpu_nanos(self):
        """Returns the CPU time of all threads, in user and kernel mode."""
        return time.clock_gettime_ns((~self.process.pid << 3) | 2)  # as clock_getcpuclockid(3) makes the id

    def compiler_cpu_nanos(self):
        compilers = [task for task, name in self.threads("comm") if b"Compiler" in name]
        return sum(int((self.tasks / task / "schedstat").read_text().split()[0]) for task in compilers)

    def cpu_nanos(self):
        return self.process_cpu_nanos() - self.compiler_cpu_nanos()

    def settle(self):
        """Waits until no thread has work left, so that a server cannot skip the work of one change by merging it with the next."""
        while any(b") R " in state and b"Compiler" not in state for _, state in self.threads("stat")):
            time.sleep(0.0001)

    def command_cpu_nanos(self, command):
        _, status, usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL).pid, 0)
        if status != 0:
            raise RuntimeError(f"{command} failed")
        return (usage.ru_utime + usage.ru_stime) * 1e9


class Gossip(Server):
    """A MeasuredMember with 100 offers of each peer, and as many keys as there are offers."""

    members_path = "/api/v1/members"

    def __init__(self, column, port, logs, class_path, peers):
        self.java = ["java", "-XX:+UseSerialGC", "-cp", class_path]
        self.peers = peers
        options = ["-Xms512m", "-Xmx512m", "-XX:+AlwaysPreTouch", "-XX:-UseDynamicNumberOfCompilerThreads", "-XX:MarkSweepDeadRatio=0"]
        program = ["io.gossip.benchmarks.breadth.MeasuredMember", str(port), str(peers), str(peers * OFFERS_EACH)]
        super().__init__(column, port, self.java + options + os.environ.get("JAVA_OPTS", "").split() + program, logs)

    def populate(self):
        self.ask("allocated")
        program = ["-XX:TieredStopAtLevel=1", "io.gossip.benchmarks.breadth.Peers", str(self.port), str(self.peers)]
        with subprocess.Popen(SUPERVISED + self.java + program, stderr=subprocess.DEVNULL) as peers:
            try:
                self.run("join")
            finally:
                peers.kill()
        self.run("fill")
        eventually(lambda: self.providers("s1"), f"{self.column} has no complete view")

    def run(self, operation, seconds=0):
        return self.ask(f"{operation} {int(seconds * 1000)}")

    def allocated_bytes(self):
        return self.ask("allocated")

    def service_path(self, name):
        return f"/api/v1/services/{name}?format=json"

    def keys_path(self, prefix):
        return f"/api/v1/keys?on=data&prefix={prefix}"

    def providers(self, name):
        return len(json.loads(self.get(self.service_path(name)))["providers"])

    def offer(self, name):
        body = json.dumps({"metadata": {"build": str(next(CHANGES))}})
        self.call("PUT", f"/api/v1/services/{name}/9000?expires=10m", "Content-Type: application/json\r\n", body)

    def write(self, key="load"):
        self.call("PUT", f"/api/v1/keys/{key}", "Content-Type: text/plain\r\n", str(next(CHANGES)))

    def table_path(self, prefix):
        return f"/api/v1/members?state=ready&on=data&keys={prefix}"

    def table_size(self, body):
        return sum(len(member["values"]) for member in json.loads(body)["members"])

    def await_change(self, client, path, fields):
        client.send("GET", f"{path}&wait=60s", f"If-None-Match: {fields['etag']}\r\n")

    def command(self, name):
        return [*self.java, "-XX:TieredStopAtLevel=1", "io.gossip.cli.Main", name, "--url", f"http://127.0.0.1:{self.port}"]


class Consul(Server):
    """One server without peers, with the same instances and keys in its catalog and store."""

    members_path = "/v1/catalog/nodes?stale"
    TRANSACTION = 50

    def __init__(self, column, port, logs, mode, peers):
        self.peers = peers
        ports = f"-hcl=ports{{http={port},server={port + 1},serf_lan={port + 2},serf_wan=-1,dns=-1,grpc=-1}}"
        super().__init__(column, port, [
            os.environ["CONSUL"], "agent", *mode, "-bind=127.0.0.1", "-log-level=err", ports, "-hcl=disable_update_check=true",
            "-hcl=limits{http_max_conns_per_client=0}", "-hcl=performance{raft_multiplier=1}"], logs)

    def populate(self):
        eventually(lambda: ":" in json.loads(self.get("/v1/status/leader")), "Consul has elected no leader")
        value = base64.b64encode(b"a value of about forty characters, 10000").decode()
        for peer in range(self.peers):
            self.put("/v1/catalog/register", {"Node": f"peer-{peer}", "Address": f"10.0.0.{peer + 1}"})
            numbers = range(peer * OFFERS_EACH, (peer + 1) * OFFERS_EACH)
            self.transact([{"Service": {"Verb": "set", "Node": f"peer-{peer}", "Service": {
                "ID": f"i{n}", "Service": f"s{n % 1000}", "Port": 20000 + n % OFFERS_EACH, "Meta": {"version": "0"}}}} for n in numbers])
            self.transact([{"KV": {"Verb": "set", "Key": f"tenant/{1_000_000 + n}", "Value": value}} for n in numbers])
        # A poll of a prefix without keys would wake at every write.
        self.transact([{"KV": {"Verb": "set", "Key": f"other/{n}/key", "Value": value}} for n in range(1000)])

    def put(self, path, document):
        self.call("PUT", path, body=json.dumps(document))

    def transact(self, operations):
        for start in range(0, len(operations), self.TRANSACTION):
            self.put("/v1/txn", operations[start:start + self.TRANSACTION])

    def allocated_bytes(self):
        return 0

    def service_path(self, name):
        return f"/v1/health/service/{name}?stale"

    def keys_path(self, prefix):
        return f"/v1/kv/{prefix}?recurse&stale"

    def providers(self, name):
        return len(json.loads(self.get(self.service_path(name))))

    def offer(self, name):
        self.put("/v1/catalog/register", {"Node": "measured", "Address": "10.0.1.1", "Service": {
            "Service": name, "Port": 9000, "Meta": {"build": str(next(CHANGES))}}})

    def write(self, key="load"):
        self.put(f"/v1/kv/{key}", next(CHANGES))

    table_path = keys_path

    def table_size(self, body):
        return len(json.loads(body))

    def await_change(self, client, path, fields):
        client.send("GET", f"{path}&wait=5m&index={fields['x-consul-index']}")

    def command(self, name):
        words = {"members": ["catalog", "nodes"], "services": ["catalog", "services"], "keys": ["kv", "get", "-recurse"]}[name]
        return [os.environ["CONSUL"], *words, f"-http-addr=127.0.0.1:{self.port}"]
