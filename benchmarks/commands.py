# SPDX-License-Identifier: Apache-2.0
"""Measures the sides of benchmarks/commands in turns, and prints lines for table.awk.

    commands.py WORK_DIRECTORY RUNS CALLS RELEASE CONSUL_COLUMN

benchmarks/README.md describes the method.
"""
import contextlib
import os
import resource
import shutil
import statistics
import subprocess
import sys
import time
from pathlib import Path

from pollers import TIMEOUT_SECONDS, Client, Cluster, Consul, Gossip, port

URL = f"http://127.0.0.1:{port(0)}"
JAVA = os.environ["JAVA_HOME"] + "/bin/java" if os.environ.get("JAVA_HOME") else "java"


def write_archive(home):
    subprocess.run([home / "bin/gossip-archive"], stdout=sys.stderr, check=True)
    if not any(home.glob("lib/gossip-*")):
        raise RuntimeError(f"{home} has no archive")


def gossip_commands(program):
    """Yields each row with its command and a text that the output must have."""
    yield "`members`", [program, "members", "--url", URL], "m2"
    if subprocess.run([program, "help", "services"], capture_output=True, check=False).returncode == 0:
        yield "`services`", [program, "services", "--url", URL], "api_gateway"
    yield "`get`", [program, "get", "color", "--url", URL], "first"
    yield "`--version`", [program, "--version"], "gossip"


def consul_commands(program):
    yield "`members`", [program, "members", "-http-addr", URL], "m2"
    yield "`services`", [program, "catalog", "services", "-http-addr", URL], "consul"
    yield "`get`", [program, "kv", "get", "-http-addr", URL, "color"], "first"
    yield "`--version`", [program, "--version"], "Consul"


def bare_commands():
    fetch = [JAVA, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", "benchmarks/target/classes", "io.gossip.benchmarks.startup.Fetch"]
    yield "`members`", [*fetch, f"{URL}/api/v1/members?state=live"], "m2"
    yield "`services`", [*fetch, f"{URL}/api/v1/services"], "api_gateway"
    yield "`get`", [*fetch, f"{URL}/api/v1/keys?key=color"], "first"
    yield "`--version`", fetch, "Java"


def cpu_seconds():
    """Counts the children that have ended, which the members have not."""
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


def millis(command, expected):
    """Returns the wall time and the CPU time."""
    cpu, begin = cpu_seconds(), time.perf_counter()
    output = subprocess.check_output(command, text=True, timeout=TIMEOUT_SECONDS)
    end = time.perf_counter()
    if expected not in output:
        raise RuntimeError(f"{command} printed: {output}")
    return (end - begin) * 1000, (cpu_seconds() - cpu) * 1000


def report(row, column, value):
    print(row, column, "ms", f"{value:.2f}", sep="\t", flush=True)


def time_commands(column, commands, calls):
    for row, command, expected in commands:
        millis(command, expected)  # the member loads the classes of the route
        wall, cpu = zip(*(millis(command, expected) for _ in range(calls)))
        report(row, column, statistics.median(wall))
        if row == "`members`":
            report(f"{row}, CPU time", column, statistics.median(cpu))


def measure(column, home, work, calls):
    """Without an installation, the side is Consul."""
    program = os.environ["PROGRAM"] = str(home / "bin/gossip") if home else os.environ["CONSUL"]
    with contextlib.ExitStack() as cleanup:
        cluster = Cluster(Gossip() if home else Consul(reads_at_leader=True), work, cleanup)
        time.sleep(3)  # the work of the start ends
        report("a member's start until another lists it", column, cluster.join([Client(cluster.reader)]))
        time.sleep(2)
        time_commands(column, gossip_commands(program) if home else consul_commands(program), calls)
        if column == "gossip":
            time_commands("bare JVM", bare_commands(), calls)


def main(directory, runs, calls, release, consul):
    work = Path(directory)
    shutil.copytree(work / "release", work / "unarchived")
    write_archive(work / "current")
    write_archive(work / "release")
    sides = [("gossip", work / "current"), (release, work / "release"), (f"{release} without archive", work / "unarchived"), (consul, None)]
    for _ in range(int(runs)):
        for column, home in sides:
            # The option keeps a launcher that has no archive from writing one.
            os.environ["JAVA_OPTS"] = "-Xshare:auto" if home == work / "unarchived" else ""
            measure(column, home, work, int(calls))
        sides.append(sides.pop(0))


if __name__ == "__main__":
    main(*sys.argv[1:])
