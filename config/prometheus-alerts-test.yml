# SPDX-License-Identifier: Apache-2.0
#
# Tests of docs/prometheus-alerts.yml, which testing/deployment/alerts runs. Each has one sample a minute, and lists all alerts that fire after an
# hour, with the number of their series. "1x58 0 0" is a value that has been 0 for the last two samples.
rule_files: [../docs/prometheus-alerts.yml]
tests:
  - name: GossipMemberNotReady fires
    interval: 1m
    input_series:
      - {series: 'gossip_ready', values: 0x60}
    promql_expr_test:
      - expr: &firing count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipMemberNotReady"}', value: 1}]
  - name: GossipMemberNotReady stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_ready', values: 1x58 0 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipViewsDiffer fires
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",state="live"}', values: 3x60}
      - {series: 'gossip_members{instance="b",state="live"}', values: 2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipViewsDiffer"}', value: 1}]
  - name: GossipViewsDiffer stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",state="live"}', values: 3x60}
      - {series: 'gossip_members{instance="b",state="live"}', values: 3x57 2 2 2}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipAlone fires
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",state="live"}', values: 1x60}
      - {series: 'gossip_members{instance="b",state="live"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipAlone"}', value: 2}]
  - name: GossipAlone stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",state="live"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipWithoutLeader fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_leaders{job="none"}', values: 0x60}
      - {series: 'gossip_consistent_leaders{job="two"}', values: 2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipWithoutLeader"}', value: 2}]
  - name: GossipWithoutLeader stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_leaders', values: 1x59 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipConsistentDataUnavailable fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_available', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipConsistentDataUnavailable"}', value: 1}]
  - name: GossipConsistentDataUnavailable stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_available', values: 1x58 0 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipDiskFailed fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_disk_failed', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipDiskFailed"}', value: 1}]
  - name: GossipDiskFailed stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_disk_failed', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipDiskSlow fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_flush_seconds', values: 0.2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipDiskSlow"}', value: 1}]
  - name: GossipDiskSlow stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_flush_seconds', values: 0.01x58 0.2 0.2}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipVoterMissing fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_voters{instance="a"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="b"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="c"}', values: 2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipVoterMissing"}', value: 1}]
  - name: GossipVoterMissing stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_voters{instance="a"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="b"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="a",job="three"}', values: 3x60}
      - {series: 'gossip_consistent_voters{instance="b",job="three"}', values: 3x60}
      - {series: 'gossip_consistent_voters{instance="c",job="three"}', values: 3x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipConsistentDataAlmostFull fires
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_used_bytes', values: 81x60}
      - {series: 'gossip_consistent_limit_bytes', values: 100x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipConsistentDataAlmostFull"}', value: 1}]
  - name: GossipConsistentDataAlmostFull stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_used_bytes', values: 80x60}
      - {series: 'gossip_consistent_limit_bytes', values: 100x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipSingletonNotRunning fires
    interval: 1m
    input_series:
      - {series: 'gossip_singleton_available{instance="a",singleton="job"}', values: 0x60}
      - {series: 'gossip_singleton_available{instance="a",singleton="other"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipSingletonNotRunning"}', value: 1}]
  - name: GossipSingletonNotRunning stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_singleton_available{instance="a",singleton="job"}', values: 0x60}
      - {series: 'gossip_singleton_available{instance="b",singleton="job"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipSingletonDuplicated fires
    interval: 1m
    input_series:
      - {series: 'gossip_singleton_running{instance="a",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="b",singleton="job"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipSingletonDuplicated"}', value: 1}]
  - name: GossipSingletonDuplicated stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_singleton_running{instance="a",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="b",singleton="job"}', values: 0x59 1}
      - {series: 'gossip_singleton_running{instance="b",singleton="other"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipServiceDown fires
    interval: 1m
    input_series:
      - {series: 'gossip_service_providers{instance="a",service="down"}', values: 1x56 0x3}
      - {series: 'gossip_service_providers{instance="b",service="down"}', values: 1x56 0x3}
      - {series: 'gossip_service_providers{instance="a",service="flapping"}', values: 1x55 0 1 0 1 0}
      - {series: 'gossip_service_providers{instance="a",service="target",exported_service="orders"}', values: 0x60}
      - {series: 'gossip_service_providers{instance="a",service="target",exported_service="users"}', values: 2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipServiceDown"}', value: 3}]
      - expr: count by (service) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{service="down"}', value: 1}
          - {labels: '{service="flapping"}', value: 1}
          - {labels: '{service="orders"}', value: 1}
  - name: GossipServiceDown stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_service_providers{instance="a",service="restarted"}', values: 1x57 0 1 1}
      - {series: 'gossip_service_providers{instance="a",service="recovered"}', values: 0x55 1x4}
      - {series: 'gossip_service_providers{instance="a",service="drained"}', values: 1x56 0 stale}
      - {series: 'gossip_service_providers{instance="a",service="partitioned"}', values: 0x60}
      - {series: 'gossip_service_providers{instance="b",service="partitioned"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipCallsFailing fires
    interval: 1m
    input_series:
      - {series: 'gossip_client_calls_total{instance="a",service="sick",outcome="success"}', values: 0+90x60}
      - {series: 'gossip_client_calls_total{instance="a",service="sick",outcome="server_error"}', values: 0+10x60}
      - {series: 'gossip_client_calls_total{instance="a",service="slow",outcome="success"}', values: 0+90x60}
      - {series: 'gossip_client_calls_total{instance="b",service="slow",outcome="unanswered"}', values: 0+10x60}
      - {series: 'gossip_client_calls_total{instance="a",service="absent",outcome="unsent"}', values: 0+1x60}
      - {series: 'gossip_client_calls_total{instance="a",service="target",exported_service="orders",outcome="server_error"}', values: 0+10x60}
      - {series: 'gossip_client_calls_total{instance="a",service="target",exported_service="users",outcome="success"}', values: 0+1000x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipCallsFailing"}', value: 4}]
      - expr: count by (service) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{service="absent"}', value: 1}
          - {labels: '{service="orders"}', value: 1}
          - {labels: '{service="sick"}', value: 1}
          - {labels: '{service="slow"}', value: 1}
  - name: GossipCallsFailing stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_client_calls_total{instance="a",service="rare",outcome="success"}', values: 0+99x60}
      - {series: 'gossip_client_calls_total{instance="a",service="rare",outcome="server_error"}', values: 0+1x60}
      - {series: 'gossip_client_calls_total{instance="a",service="misused",outcome="client_error"}', values: 0+50x60}
      - {series: 'gossip_client_calls_total{instance="a",service="misused",outcome="cancelled"}', values: 0+50x60}
      - {series: 'gossip_client_calls_total{instance="a",service="idle",outcome="unsent"}', values: 7x60}
      - {series: 'gossip_client_calls_total{instance="a",service="once",outcome="unanswered"}', values: 0x55 1x4}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipClusterManagerDown fires
    interval: 1m
    input_series:
      - {series: 'gossip_manager_up', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipClusterManagerDown"}', value: 1}]
  - name: GossipClusterManagerDown stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_manager_up', values: 1x58 0 0}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipClusterManagerTimeouts fires
    interval: 1m
    input_series:
      - {series: 'gossip_manager_timeouts_total', values: 0+1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipClusterManagerTimeouts"}', value: 1}]
  - name: GossipClusterManagerTimeouts stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_manager_timeouts_total', values: 0x56 9x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipClusterManagerProblem fires
    interval: 1m
    input_series:
      - {series: 'gossip_manager_problem', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipClusterManagerProblem"}', value: 1}]
  - name: GossipClusterManagerProblem stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_manager_problem', values: 0x56 1x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipMapsAlmostFull fires
    interval: 1m
    input_series:
      - {series: 'gossip_maps_used_bytes', values: 81x60}
      - {series: 'gossip_maps_limit_bytes', values: 100x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipMapsAlmostFull"}', value: 1}]
  - name: GossipMapsAlmostFull stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_maps_used_bytes', values: 80x60}
      - {series: 'gossip_maps_limit_bytes', values: 100x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipMapWritesRejected fires
    interval: 1m
    input_series:
      - {series: 'gossip_maps_rejected_writes_total', values: 0x57 1x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipMapWritesRejected"}', value: 1}]
  - name: GossipMapWritesRejected stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_maps_rejected_writes_total', values: 0x30 9x29}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipRoundsStopped fires
    interval: 1m
    input_series:
      - {series: 'gossip_rounds_total', values: 60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipRoundsStopped"}', value: 1}]
  - name: GossipRoundsStopped stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_rounds_total', values: 0+60x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipRoundsSlow fires
    interval: 1m
    input_series:
      - {series: 'gossip_round_duration_seconds_max', values: 0.2x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipRoundsSlow"}', value: 1}]
  - name: GossipRoundsSlow stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_round_duration_seconds_max', values: 0.05x57 0.2x2}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipDigestFillsDatagram fires
    interval: 1m
    input_series:
      - {series: 'gossip_digest_bytes', values: 46000x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipDigestFillsDatagram"}', value: 1}]
  - name: GossipDigestFillsDatagram stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_digest_bytes', values: 45000x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipDigestPartial fires
    interval: 1m
    input_series:
      - {series: 'gossip_digest_partial_total', values: 0+1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipDigestPartial"}', value: 1}]
  - name: GossipDigestPartial stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_digest_partial_total', values: 0x30 9x29}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipFull fires
    interval: 1m
    input_series:
      - {series: 'gossip_members_capped_total{instance="a"}', values: 0+1x60}
      - {series: 'gossip_state_capped_total{instance="b"}', values: 0+1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipFull"}', value: 2}]
  - name: GossipFull stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_members_capped_total', values: 9x60}
      - {series: 'gossip_state_capped_total', values: 9x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipOtherCluster fires
    interval: 1m
    input_series:
      - {series: 'gossip_bad_cluster_total', values: 0+1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipOtherCluster"}', value: 1}]
  - name: GossipOtherCluster stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_bad_cluster_total', values: 0x56 9x3}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipDatagramsRefused fires
    interval: 1m
    input_series:
      - {series: 'gossip_datagrams_refused_total{instance="a",code="PLAIN"}', values: 0+40x60}
      - {series: 'gossip_datagrams_refused_total{instance="a",code="REPLAYED"}', values: 0+40x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipDatagramsRefused"}', value: 1}]
  - name: GossipDatagramsRefused stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_datagrams_refused_total{instance="a",code="PLAIN"}', values: 0+40x60}
      - {series: 'gossip_datagrams_refused_total{instance="b",code="PLAIN"}', values: 0+40x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipSendFailures fires
    interval: 1m
    input_series:
      - {series: 'gossip_send_failures_total', values: 0+120x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipSendFailures"}', value: 1}]
  - name: GossipSendFailures stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_send_failures_total', values: 0+30x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: GossipEngineFailure fires
    interval: 1m
    input_series:
      - {series: 'gossip_engine_failures_total', values: 0x59 1}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipEngineFailure"}', value: 1}]
  - name: GossipEngineFailure stays quiet
    interval: 1m
    input_series:
      - {series: 'gossip_engine_failures_total', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: applications that differ only in their job are not compared
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",cluster="default-cluster",job="shop",state="live"}', values: 2x60}
      - {series: 'gossip_members{instance="b",cluster="default-cluster",job="shop",state="live"}', values: 2x60}
      - {series: 'gossip_members{instance="c",cluster="default-cluster",job="mail",state="live"}', values: 1x60}
      - {series: 'gossip_consistent_voters{instance="a",cluster="default-cluster",job="shop"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="b",cluster="default-cluster",job="shop"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="c",cluster="default-cluster",job="mail"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="a",cluster="default-cluster",job="shop",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="c",cluster="default-cluster",job="mail",singleton="job"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: a healthy application does not hide a fault in another job
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_leaders{instance="a",cluster="default-cluster",job="shop"}', values: 1x60}
      - {series: 'gossip_consistent_leaders{instance="c",cluster="default-cluster",job="mail"}', values: 0x60}
      - {series: 'gossip_singleton_available{instance="a",cluster="default-cluster",job="shop",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_available{instance="c",cluster="default-cluster",job="mail",singleton="job"}', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipWithoutLeader"}', value: 1}, {labels: '{alertname="GossipSingletonNotRunning"}', value: 1}]
  - name: applications that differ only in their namespace are not compared
    interval: 1m
    input_series:
      - {series: 'gossip_members{instance="a",cluster="default-cluster",namespace="shop",state="live"}', values: 2x60}
      - {series: 'gossip_members{instance="b",cluster="default-cluster",namespace="shop",state="live"}', values: 2x60}
      - {series: 'gossip_members{instance="c",cluster="default-cluster",namespace="mail",state="live"}', values: 1x60}
      - {series: 'gossip_consistent_voters{instance="a",cluster="default-cluster",namespace="shop"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="b",cluster="default-cluster",namespace="shop"}', values: 2x60}
      - {series: 'gossip_consistent_voters{instance="c",cluster="default-cluster",namespace="mail"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="a",cluster="default-cluster",namespace="shop",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_running{instance="c",cluster="default-cluster",namespace="mail",singleton="job"}', values: 1x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: []
  - name: a healthy application does not hide a fault in another namespace
    interval: 1m
    input_series:
      - {series: 'gossip_consistent_leaders{instance="a",cluster="default-cluster",namespace="shop"}', values: 1x60}
      - {series: 'gossip_consistent_leaders{instance="c",cluster="default-cluster",namespace="mail"}', values: 0x60}
      - {series: 'gossip_singleton_available{instance="a",cluster="default-cluster",namespace="shop",singleton="job"}', values: 1x60}
      - {series: 'gossip_singleton_available{instance="c",cluster="default-cluster",namespace="mail",singleton="job"}', values: 0x60}
    promql_expr_test:
      - expr: *firing
        eval_time: 1h
        exp_samples: [{labels: '{alertname="GossipWithoutLeader"}', value: 1}, {labels: '{alertname="GossipSingletonNotRunning"}', value: 1}]
