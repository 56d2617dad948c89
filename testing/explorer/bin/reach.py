# SPDX-License-Identifier: Apache-2.0
"""Sums up a JaCoCo report for testing/explorer/bin/reach. Arguments: REPORT.xml MISSED.txt MODULE..."""

import sys
from pathlib import Path
from xml.etree import ElementTree

AREAS = {
    "life cycle": ["cluster.internal.lifecycle", "common.internal.lifecycle", "common.internal.seeds"],
    "group": ["consistent.internal." + name for name in ("client", "group", "member", "microraft", "node", "server")],
    "storage": ["consistent.internal.storage", "persistence", "transport.internal.persistence"],
    "connections": [
        "cluster.internal.maps.replication",
        "cluster.internal.vertx",
        "transport.internal.liveness",
        "transport.internal.peer",
    ],
}


def measure(package, modules, missed):
    """Returns the taken and all branches of a package, and writes the lines that have missed ones."""
    taken = total = 0
    for file in sorted(package.iter("sourcefile"), key=lambda each: each.get("name")):
        paths = (Path(module, "src/main/java", package.get("name"), file.get("name")) for module in modules)
        path = next(path for path in paths if path.exists())
        source = path.read_text(encoding="utf-8").splitlines()
        for line in file.iter("line"):
            number, hits, misses = (int(line.get(name)) for name in ("nr", "cb", "mb"))
            taken += hits
            total += hits + misses
            if misses:
                print(f"{path}:{number}: {misses} of {hits + misses} missed: {source[number - 1].strip()}", file=missed)
    return taken, total


def main(report, listing, *modules):
    packages = {each.get("name").replace("/", "."): each for each in ElementTree.parse(report).iter("package")}
    with open(listing, "w", encoding="utf-8") as missed:
        for area, names in AREAS.items():
            print(area)
            for name in names:
                taken, total = measure(packages["io.gossip." + name], modules, missed)
                if total:
                    print(f"  {name:40} {100 * taken // total:3} % of {total:4} branches")
    print(f"The lines with missed branches are in {listing}")


main(*sys.argv[1:])
