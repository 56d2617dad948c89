# SPDX-License-Identifier: Apache-2.0
#
# Evict one member at a time. The others need a few seconds to notice, and a restarted member starts with an empty state.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossip
spec:
  maxUnavailable: 1
  # The pods of the Helm chart have the same name label, and a pod that two budgets select cannot be evicted.
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip
    matchExpressions: [{key: helm.sh/chart, operator: DoesNotExist}]
