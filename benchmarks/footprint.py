# SPDX-License-Identifier: Apache-2.0
"""Measures the processes of benchmarks/footprint, and prints lines for table.awk.

    footprint.py RUNS LOG_DIRECTORY CLASS_PATH SCALECUBE_CLASS_PATH COLUMNS

docs/internals/benchmark-runs.md describes the method.
"""
import os
import re
import sys
import time
from pathlib import Path

from servers import Server, eventually

SETTLING_SECONDS = 5
IDLE_SECONDS = 10
UNITS = {"CPU time until ready": "ms", "resident memory": "MiB", "heap": "MiB", "threads": "count",
         "idle CPU time": "ms/s", "idle wake-ups": "1/s"}


def application(kind, port, seed_port, class_path, logs):
    command = ["java", "-XX:+UseSerialGC", "-Xmx128m", "-XX:MarkSweepDeadRatio=0", "-cp", class_path, "Application", kind, str(port), str(seed_port)]
    server = Server(kind, port, command, logs)
    while (line := server.process.stdout.readline()) != "ready\n":
        if not line:
            raise RuntimeError(f"the application with {kind} has ended")
    return server


def agent(port, seed_port, logs):
    role = ["-server", "-bootstrap"] if port == seed_port else [f"-join=127.0.0.1:{seed_port + 2}"]
    server = Server("consul", port, [
        os.environ["CONSUL"], "agent", *role, f"-node=n{port}", "-bind=127.0.0.1", f"-data-dir={logs}/{port}", "-log-level=err",
        f"-hcl=ports{{http={port},server={port + 1},serf_lan={port + 2},serf_wan=-1,dns=-1}}", "-hcl=disable_update_check=true",
        "-hcl=performance{raft_multiplier=1}"], logs)
    eventually(lambda: b"consul" in server.get("/v1/catalog/services"), "Consul has not started")
    server.disconnect()
    return server


def field(status, name):
    return int(re.search(rf"^{name}:\s*(\d+)", status.read_text(), re.MULTILINE)[1])


def wake_ups(server):
    return {task.name: field(task / "status", "voluntary_ctxt_switches") for task in server.tasks.iterdir()}


def measure(starters):
    """Starts the processes one after the other, lets them idle at the same time, and returns the values of each."""
    values = {}
    for start in starters:
        server = start()
        values[server] = {"CPU time until ready": server.process_cpu_nanos() / 1e6}
    time.sleep(SETTLING_SECONDS)
    before = {server: (server.process_cpu_nanos(), wake_ups(server)) for server in values}
    time.sleep(IDLE_SECONDS)
    for server, (nanos, woken) in before.items():
        status = server.tasks.parent / "status"
        values[server] |= {
            "resident memory": field(status, "VmRSS") / 1024,
            "threads": field(status, "Threads"),
            "idle CPU time": (server.process_cpu_nanos() - nanos) / 1e6 / IDLE_SECONDS,
            "idle wake-ups": sum(count - woken.get(task, 0) for task, count in wake_ups(server).items()) / IDLE_SECONDS}
    for server in values:
        if server.column != "consul":
            values[server]["heap"] = server.ask("") / 2**20
        server.process.kill()
        server.process.wait()
    return list(values.values())


def main(runs, logs, class_path, scalecube, columns):
    logs, scalecube = Path(logs), f"{class_path}:{scalecube}"
    for run in range(int(runs)):
        base = 10000 + 100 * run
        seeds = [application("gossip", base, base, class_path, logs), application("scalecube", base + 10, base + 10, scalecube, logs),
                 agent(base + 20, base + 20, logs)]
        bare, *libraries, consul = measure([
            lambda: application("bare", base + 30, base, class_path, logs),
            lambda: application("gossip", base + 40, base, class_path, logs),
            lambda: application("scalecube", base + 50, base + 10, scalecube, logs),
            lambda: agent(base + 60, base + 20, logs)])
        added = [{row: value - bare[row] for row, value in library.items()} for library in libraries]
        for row, unit in UNITS.items():
            for column, values in zip(columns.split(","), [bare, *added, consul]):
                if row in values:
                    print(row, column, unit, f"{values[row]:.2f}", sep="\t", flush=True)
        for seed in seeds:
            seed.process.kill()
            seed.process.wait()


if __name__ == "__main__":
    main(*sys.argv[1:])
