# SPDX-License-Identifier: Apache-2.0
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: shop}
spec:
  podSelector:
    matchLabels: {app: shop}
  ingress:
    - from:
        - podSelector: {matchLabels: {app: shop}}
      ports:
        - {port: 7280, protocol: UDP}  # gossip
        - {port: 7281}                 # the peer port
        - {port: 7290}                 # the event bus
    - from:
        - podSelector: {matchLabels: {app: shop}}
        - podSelector: {matchLabels: {app: shop-backup}}
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}
      ports:
        - {port: 7380}                 # the admin server
    - ports:
        - {port: 8080}                 # the shop's web server, from anywhere
