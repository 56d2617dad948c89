# Suggested alerts for members that Prometheus scrapes at /metrics. Adjust "for" and thresholds to your cluster.
groups:
  - name: gossip
    rules:
      - alert: GossipMemberNotReady
        expr: gossip_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready, ask its /health/ready why"
      - alert: GossipViewsDiffer
        expr: max by (cluster) (gossip_members{state="live"}) - min by (cluster) (gossip_members{state="live"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "members of {{ $labels.cluster }} see different numbers of live members: a partition, or one that flaps"
      - alert: GossipAlone
        expr: gossip_members{state="live"} == 1 and on (cluster) count by (cluster) (gossip_members{state="live"}) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees no other live member"
      - alert: GossipWithoutLeader
        expr: max by (cluster) (gossip_consistent_leaders) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "locks, counters and consistent maps of {{ $labels.cluster }} have no leader, or two"
      - alert: GossipClusterManagerProblem
        expr: gossip_manager_problem == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the cluster manager of {{ $labels.instance }} reports {{ $labels.kind }}; its health check has the details"
      - alert: GossipMapsAlmostFull
        expr: gossip_maps_used_bytes > 0.8 * gossip_maps_limit_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the maps of {{ $labels.cluster }} use more than 80 % of max-map-bytes; at the limit, new sessions fail"
      - alert: GossipRoundsStopped
        expr: rate(gossip_rounds_total[5m]) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} runs no gossip rounds"
      - alert: GossipRoundsSlow
        expr: gossip_round_duration_seconds_max > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "a gossip round keeps the event loop of {{ $labels.instance }} for more than 100 ms"
      - alert: GossipDigestFillsDatagram
        expr: gossip_digest_bytes > 0.7 * 65507
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the digest of {{ $labels.instance }} takes more than 70 % of a datagram: shorten the dead-node grace period"
      - alert: GossipDigestPartial
        expr: rate(gossip_digest_partial_total[5m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} can no longer send whole digests"
      - alert: GossipFull
        expr: rate(gossip_members_capped_total[5m]) > 0 or rate(gossip_state_capped_total[5m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no room for members or state that others have"
      - alert: GossipOtherCluster
        expr: rate(gossip_bad_cluster_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} and members of another cluster try to talk to each other"
      - alert: GossipDatagramsRefused
        expr: sum by (cluster, instance) (rate(gossip_datagrams_refused_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses datagrams: something else sends to its port"
      - alert: GossipSendFailures
        expr: rate(gossip_send_failures_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot send: no route, or a firewall that answers"
      - alert: GossipEngineFailure
        expr: increase(gossip_engine_failures_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "the engine of {{ $labels.instance }} failed, which is a bug: please report it with the log"
