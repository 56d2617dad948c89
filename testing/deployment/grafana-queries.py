#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""For testing/deployment/prometheus: grafana-queries DASHBOARD URL. Prints the queries that return no data, and fails if there is one."""
import json
import re
import sys
import urllib.error
import urllib.parse
import urllib.request

DASHBOARD, URL = sys.argv[1:]
client = urllib.request.build_opener(urllib.request.ProxyHandler({}))
variables = {"__rate_interval": "5m"}
answered = {}


def series(query):
    expanded = re.sub(r"\$(\w+)", lambda name: variables[name[1]], query)
    try:
        with client.open(f"{URL}/api/v1/query?{urllib.parse.urlencode({'query': expanded})}", timeout=20) as response:
            return [one for one in json.load(response)["data"]["result"] if one["value"][1] != "NaN"]
    except urllib.error.HTTPError as error:
        sys.exit(f"Prometheus rejects {expanded}: {error.read().decode()}")


def check_panels(panels):
    for panel in panels:
        for target in panel.get("targets", []):
            found, legend = series(target["expr"]), re.findall(r"{{(\w+)}}", target.get("legendFormat", ""))
            answered[f"{panel['title']}: {target['expr']}"] = any(set(legend) <= set(one["metric"]) for one in found)
        check_panels(panel.get("panels", []))


with open(DASHBOARD, encoding="utf-8") as file:
    dashboard = json.load(file)
# Each variable has the value "All".
for variable in dashboard["templating"]["list"]:
    if variable["type"] == "query":
        selector, label = re.fullmatch(r"label_values\((.*), (\w+)\)", variable["query"]["query"]).groups()
        values = {one["metric"][label] for one in series(selector) if label in one["metric"]}
        answered[f"the variable {variable['name']}"] = bool(values)
        variables[variable["name"]] = variable.get("allValue") or "|".join(values)
check_panels(dashboard["panels"])

empty = [query for query, has_data in answered.items() if not has_data]
for query in empty:
    print(f"no data with the labels of the legend: {query}")
print(f"{len(answered) - len(empty)} of {len(answered)} queries return data")
sys.exit(1 if empty or not answered else 0)
