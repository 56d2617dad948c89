# SPDX-License-Identifier: Apache-2.0
#
# Evict one member at a time. The others need a few seconds to notice, and a restarted member starts with an empty state.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: gossip
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: gossip
