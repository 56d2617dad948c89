# SPDX-License-Identifier: Apache-2.0
"""Measures the processes of benchmarks/footprint, and prints lines for table.awk.

    footprint.py RUNS LOG_DIRECTORY CLASS_PATH RELEASE_CLASS_PATH SCALECUBE_CLASS_PATH COLUMNS

docs/internals/benchmark-runs.md describes the method.
"""
import itertools
import os
import re
import secrets
import sys
import time
from functools import partial
from pathlib import Path

from servers import Server, eventually

SETTLING_SECONDS = 5
IDLE_SECONDS = 10
UNITS = {"CPU time until ready": "ms", "resident memory": "MiB", "heap": "MiB", "threads": "count",
         "idle CPU time": "ms/s", "idle wake-ups": "1/s", "idle wake-ups apart from the JIT compilers": "1/s"}
WITH_SECRET = "with default settings and a secret: "
PORTS = itertools.count(11000, 10)


def application(kind, class_path, logs, seed=None, secret=None, options=()):
    """Starts the application and waits until it is ready. Without a seed, it is the first member."""
    port = next(PORTS)
    seed_port = seed.port if seed else port
    variables = [f"GOSSIP_SECRET_FILE={secret}", *(f"GOSSIP_{name}_ADDR=127.0.0.1:{port}" for name in ("GOSSIP", "LISTEN"))] if secret else []
    if secret and seed:
        variables.append(f"GOSSIP_SEED=127.0.0.1:{seed_port}")
    server = Server(kind, port, ["env", *variables, "java", "-XX:+UseSerialGC", "-Xmx256m" if secret else "-Xmx128m", "-XX:MarkSweepDeadRatio=0",
                                 *options, "-cp", class_path, "Application", kind, str(port), str(seed_port)], logs)
    while (line := server.process.stdout.readline()) != "ready\n":
        if not line:
            raise RuntimeError(f"the application with {kind} has ended: {(logs / f'{port}.log').read_text()[-2000:]}")
    return server


def write_cache(class_path, logs, secret):
    """Follows docs/guides/verticles.md, and returns the options that use the cache. AOTMode=on fails if the JVM cannot use it."""
    cache = logs / "application.aot"
    options = [f"-XX:AOTCacheOutput={cache}", "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching"]
    server = application("gossip", class_path, logs, secret=secret, options=options)
    server.get("/metrics")
    server.disconnect()
    server.process.terminate()
    server.process.communicate()
    return [f"-XX:AOTCache={cache}", "-XX:AOTMode=on"]


def agent(logs, seed=None):
    port = next(PORTS)
    role = [f"-join=127.0.0.1:{seed.port + 2}"] if seed else ["-server", "-bootstrap"]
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
    """Returns the number for each thread, and whether that is a JIT compiler."""
    counts = {}
    for task, name in server.threads("comm"):
        try:
            counts[task] = field(server.tasks / task / "status", "voluntary_ctxt_switches"), b"Compiler" in name
        except (FileNotFoundError, ProcessLookupError):  # the thread has ended
            pass
    return counts


def end(server):
    server.process.kill()
    server.process.wait()


def measure(starters):
    """Starts the processes one after the other, lets them idle at the same time, and returns the values of each by its key."""
    servers, values = {}, {}
    for key, start in starters.items():
        servers[key] = start()
        values[key] = {"CPU time until ready": servers[key].process_cpu_nanos() / 1e6}
    time.sleep(SETTLING_SECONDS)
    before = {key: (server.process_cpu_nanos(), wake_ups(server)) for key, server in servers.items()}
    time.sleep(IDLE_SECONDS)
    for key, (nanos, earlier) in before.items():
        server = servers[key]
        status = server.tasks.parent / "status"
        woken = [(count - earlier.get(task, [0])[0], is_compiler) for task, (count, is_compiler) in wake_ups(server).items()]
        values[key] |= {
            "resident memory": field(status, "VmRSS") / 1024,
            "threads": field(status, "Threads"),
            "idle CPU time": (server.process_cpu_nanos() - nanos) / 1e6 / IDLE_SECONDS,
            "idle wake-ups": sum(count for count, _ in woken) / IDLE_SECONDS,
            "idle wake-ups apart from the JIT compilers": sum(count for count, is_compiler in woken if not is_compiler) / IDLE_SECONDS}
    for key, server in servers.items():
        if server.column != "consul":
            values[key]["heap"] = server.ask("") / 2**20
        end(server)
    return values


def main(runs, logs, class_path, release_class_path, scalecube_class_path, columns):
    logs = Path(logs)
    bare, both, alone, release, scalecube, consul = columns.split(",")
    secret = logs / "secret"
    secret.touch(0o600)
    secret.write_text(secrets.token_hex(32) + "\n")
    files = {"": None, WITH_SECRET: secret}
    libraries = {both: ("gossip", class_path), alone: ("member", class_path), release: ("gossip", release_class_path)}
    sides = {(prefix, column): side for prefix in files for column, side in libraries.items()}
    sides["", scalecube] = "scalecube", f"{class_path}:{scalecube_class_path}"
    cache_options = write_cache(class_path, logs, secret)
    for _ in range(int(runs)):
        # Each side has a cluster of its own, because members behave differently beside an earlier release.
        seeds = {key: application(*side, logs, secret=files[key[0]], options=["-XX:TieredStopAtLevel=1"]) for key, side in sides.items()}
        seeds["", consul] = agent(logs)
        values = measure(
            {(prefix, bare): partial(application, "bare", class_path, logs, secret=file) for prefix, file in files.items()}
            | {key: partial(application, *side, logs, seeds[key], files[key[0]]) for key, side in sides.items()}
            | {("", consul): partial(agent, logs, seeds["", consul])})
        for prefix, (row, unit), column in itertools.product(files, UNITS.items(), columns.split(",")):
            if row in values.get((prefix, column), {}):
                value = values[prefix, column][row] - (values[prefix, bare][row] if (prefix, column) in sides else 0)
                print(prefix + row, column, unit, f"{value:.2f}", sep="\t", flush=True)
        cached = application("gossip", class_path, logs, seeds[WITH_SECRET, both], secret, cache_options)
        share = cached.process_cpu_nanos() / 1e6 / values[WITH_SECRET, both]["CPU time until ready"]
        print(WITH_SECRET + "CPU time of the whole start with an AOT cache", both, "% of that without", f"{100 * share:.2f}", sep="\t", flush=True)
        for server in [cached, *seeds.values()]:
            end(server)


if __name__ == "__main__":
    main(*sys.argv[1:])
