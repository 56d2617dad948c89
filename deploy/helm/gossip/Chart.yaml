# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: gossip
description: Cluster membership and shared state by gossip
type: application
# The chart has the version of the program.
version: 0.3.0-SNAPSHOT
appVersion: 0.3.0-SNAPSHOT
kubeVersion: ">=1.26.0-0"
