# SPDX-License-Identifier: Apache-2.0
#
# The headless Service whose name is the seed. It resolves to all pods, including those that are not ready, because members must
# discover each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: gossip-members
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - name: gossip
      port: 7280
      targetPort: gossip
      protocol: UDP
    # A service mesh such as Istio routes traffic between pods only on TCP ports that their Service declares.
    - name: tcp-peer
      port: 7281
      targetPort: life-line
      protocol: TCP
      appProtocol: tcp
    - name: http
      port: 8080
      targetPort: http
---
# The Service for HTTP clients. It routes to any member that is ready.
apiVersion: v1
kind: Service
metadata:
  name: gossip
spec:
  ports:
    - name: http
      port: 8080
      targetPort: http
