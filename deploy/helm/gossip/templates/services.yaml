{{- /* SPDX-License-Identifier: Apache-2.0 */ -}}
# The headless Service whose name is the seed. It includes pods that are not ready, because they need a peer to become ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "gossip.name" . }}-members
  labels: {{- include "gossip.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "gossip.selector" . | nindent 4 }}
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
  name: {{ include "gossip.name" . }}
  labels: {{- include "gossip.labels" . | nindent 4 }}
spec:
  selector: {{- include "gossip.selector" . | nindent 4 }}
  ports:
    - name: http
      port: 8080
      targetPort: http
