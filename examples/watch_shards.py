#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""usage: watch_shards.py URL

Prints which members of the example ShardedSearch hold each shard, at once and after each change.
URL is the address of a member's HTTP API. If that needs a token, put it into the variable TOKEN.
"""
import json
import os
import sys
import time
from http.client import HTTPException
from urllib.error import HTTPError
from urllib.request import Request, urlopen

if len(sys.argv) != 2:
    sys.exit(__doc__)
url = sys.argv[1].rstrip("/") + "/api/v1/members?state=ready&keys=shard:&on=data&wait=30s"
headers = {"Authorization": "Bearer " + os.environ["TOKEN"]} if "TOKEN" in os.environ else {}

while True:
    try:
        with urlopen(Request(url, headers=headers), timeout=40) as response:
            members = json.load(response)["members"]
            headers["If-None-Match"] = response.headers["ETag"]
    except (OSError, HTTPException) as error:
        status = error.code if isinstance(error, HTTPError) else None
        if status in (400, 401, 403, 404):
            sys.exit(error.read().decode())
        if status != 304:  # 304 means that nothing has changed
            print("retrying:", error, file=sys.stderr)
            time.sleep(1)
        continue

    table = {}
    for member in members:
        for shard in member["values"]:
            table.setdefault(shard, []).append(member["id"]["node_id"])
    print("table:", json.dumps(table, sort_keys=True), flush=True)
