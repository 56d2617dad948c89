# Suggested alerts for members that Prometheus scrapes at /metrics. Adjust "for" and thresholds to your cluster.
#
# Rules that compare members group them by namespace, job and cluster id, because several applications can have the same id.
# If other labels tell your applications apart, add those to every "by" and "on".
groups:
  - name: gossip
    rules:
      - alert: GossipMemberNotReady
        expr: gossip_ready == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not ready. Its /health/ready endpoint gives the reason."
      - alert: GossipViewsDiffer
        expr: max by (namespace, job, cluster) (gossip_members{state="live"}) - min by (namespace, job, cluster) (gossip_members{state="live"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Members of {{ $labels.cluster }} disagree on the number of live members. Look for a network partition or a flapping member."
      - alert: GossipAlone
        expr: gossip_members{state="live"} == 1 and on (namespace, job, cluster) count by (namespace, job, cluster) (gossip_members{state="live"}) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees no other live member. Check its seed nodes and network. With an HTTP API, run gossip doctor."
      - alert: GossipWithoutLeader
        expr: max by (namespace, job, cluster) (gossip_consistent_leaders) != 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The Raft group of {{ $labels.cluster }} has no leader or more than one, which affects locks, counters and consistent maps. Read the members' logs, or with an admin server, run gossip group status."
      - alert: GossipConsistentDataUnavailable
        expr: gossip_consistent_available == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Locks, counters and consistent maps fail on {{ $labels.instance }}. Its log has the reason. Also check the peer port."
      - alert: GossipDiskFailed
        expr: gossip_consistent_disk_failed == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use its consistent-data-dir and does not vote. Enlarge or repair the volume, and keep its files."
      - alert: GossipDiskSlow
        expr: gossip_consistent_flush_seconds > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Flushes of the Raft log take more than 100 ms on {{ $labels.instance }}. Move other load off the disk, or use a faster one."
      - alert: GossipVoterMissing
        expr: max by (namespace, job, cluster) (gossip_consistent_voters) < 3 and count by (namespace, job, cluster) (gossip_consistent_voters) >= 3
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The Raft group of {{ $labels.cluster }} has fewer than three live voters, so it cannot tolerate a crash. Read the members' logs, or with an admin server, run gossip group status."
      - alert: GossipConsistentDataAlmostFull
        expr: gossip_consistent_used_bytes > 0.8 * gossip_consistent_limit_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Consistent maps and counters use more than 80 % of max-consistent-bytes on {{ $labels.instance }}. At the limit, writes that add data fail. Raise the limit or store less. With an admin server, gossip group maps lists the size of each map."
      - alert: GossipSingletonNotRunning
        expr: max by (namespace, job, cluster, singleton) (gossip_singleton_available) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The singleton {{ $labels.singleton }} of {{ $labels.cluster }} runs nowhere. Run gossip singletons, and check the logs of its candidates."
      - alert: GossipSingletonDuplicated
        expr: sum by (namespace, job, cluster, singleton) (gossip_singleton_running) > 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The singleton {{ $labels.singleton }} of {{ $labels.cluster }} runs on several members. Look for a second Raft group, or an instance that does not stop."
      # Eight steps of 15 s are two minutes. Unlike "for", this also finds a service that keeps flapping.
      # If your targets have a label "service" of their own, Prometheus calls the member's label "exported_service".
      - alert: GossipServiceDown
        expr: count_over_time((max by (namespace, job, cluster, service) (label_replace(gossip_service_providers, "service", "$1", "exported_service", "(.+)")) == 0)[5m:15s]) >= 8
        labels: {severity: critical}
        annotations:
          summary: "The service {{ $labels.service }} of {{ $labels.cluster }} had no provider for two of the last five minutes. Run gossip services {{ $labels.service }} for the reasons."
      - alert: GossipCallsFailing
        expr: >-
          sum by (namespace, job, cluster, service) (label_replace(rate(gossip_client_calls_total{outcome=~"server_error|unanswered|unsent"}[5m]), "service", "$1", "exported_service", "(.+)"))
          / sum by (namespace, job, cluster, service) (label_replace(rate(gossip_client_calls_total[5m]), "service", "$1", "exported_service", "(.+)")) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "More than 5 % of the calls to the service {{ $labels.service }} of {{ $labels.cluster }} fail. Run gossip services {{ $labels.service }}, and read the logs of the callers."
      - alert: GossipClusterManagerDown
        expr: gossip_manager_up == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The cluster manager of {{ $labels.instance }} cannot serve requests. Its health check has the reason."
      - alert: GossipClusterManagerTimeouts
        expr: rate(gossip_manager_timeouts_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "On {{ $labels.instance }}, {{ $labels.operation }} operations keep timing out. Check the other members for pauses, and the network."
      - alert: GossipClusterManagerProblem
        expr: gossip_manager_problem == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The cluster manager of {{ $labels.instance }} reports {{ $labels.kind }}. Its health check has the details."
      - alert: GossipMapsAlmostFull
        expr: gossip_maps_used_bytes > 0.8 * gossip_maps_limit_bytes
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The maps of {{ $labels.cluster }} use more than 80 % of max-map-bytes. At the limit, new sessions fail. Raise the limit or store less."
      - alert: GossipMapWritesRejected
        expr: increase(gossip_maps_rejected_writes_total[5m]) > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects map writes, such as new sessions, at a limit. Check max-map-bytes and the size of the entries."
      - alert: GossipRoundsStopped
        expr: rate(gossip_rounds_total[5m]) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has stopped running gossip rounds. Check its log for a blocked event loop."
      - alert: GossipRoundsSlow
        expr: gossip_round_duration_seconds_max > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Gossip rounds block the event loop of {{ $labels.instance }} for more than 100 ms. Check for CPU throttling and garbage collection pauses."
      - alert: GossipDigestFillsDatagram
        expr: gossip_digest_bytes > 0.7 * 65507
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The digest of {{ $labels.instance }} fills more than 70 % of a datagram. Shorten dead-node-grace-period."
      - alert: GossipDigestPartial
        expr: rate(gossip_digest_partial_total[5m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The digest of {{ $labels.instance }} no longer fits into a datagram. Shorten dead-node-grace-period, or check max-datagram."
      - alert: GossipFull
        expr: rate(gossip_members_capped_total[5m]) > 0 or rate(gossip_state_capped_total[5m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has reached its limit of members or state, so its view is incomplete. Raise max-members or max-state-bytes."
      - alert: GossipOtherCluster
        expr: rate(gossip_bad_cluster_total[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is in contact with members that have a different cluster id. Check cluster-id and the seed nodes."
      - alert: GossipDatagramsRefused
        expr: sum without (code) (rate(gossip_datagrams_refused_total[5m])) > 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} rejects incoming datagrams. Check what else sends to its gossip port."
      - alert: GossipSendFailures
        expr: rate(gossip_send_failures_total[5m]) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} fails to send datagrams. Check for a missing route or a firewall that rejects them."
      - alert: GossipEngineFailure
        expr: increase(gossip_engine_failures_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "The protocol engine of {{ $labels.instance }} threw an exception. This is a bug. Please report it with the log."
