# SPDX-License-Identifier: Apache-2.0
"""Calls the member at a URL, with a token, through the client of the script generated-clients."""
import sys

import openapi_client as api

client = api.ApiClient(api.Configuration(host=sys.argv[1], access_token=sys.argv[2]))

cluster = api.ClusterApi(client)
member = cluster.members().members[0]
assert member.additional_properties["zone"] == "east", member
cluster.members_head()
with api.EventsApi(client).events_without_preload_content() as stream:
    assert stream.status == 200, stream.status

services = api.ServicesApi(client)
services.offer("plain", 9201, "10m")
services.offer("charts", 9200, "10m", api.Offer(metadata={"version": "3"}, tls=True))
charts = services.providers("charts").actual_instance
assert [(provider.address, provider.tls) for provider in charts.providers] == [("127.0.0.1:9200", True)], charts
assert services.services(where="version:3").actual_instance.services == [charts]
assert services.providers("charts", format="prometheus").actual_instance[0].targets == ["127.0.0.1:9200"]
withdrawn = services.withdraw("charts", 9200)
assert withdrawn.unconfirmed == [], withdrawn
assert services.providers("charts").actual_instance.providers == []
