# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: gossip
description: Gossip-based cluster membership and shared state
type: application
# The chart and the program always have the same version.
version: 0.11.0-SNAPSHOT
appVersion: 0.11.0-SNAPSHOT
kubeVersion: ">=1.26.0-0"
