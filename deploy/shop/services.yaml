# SPDX-License-Identifier: Apache-2.0
# The seed name, which resolves to all data members.
apiVersion: v1
kind: Service
metadata: {name: shop-members}
spec:
  clusterIP: None
  publishNotReadyAddresses: true  # members find each other before they are ready
  selector: {app: shop, role: data}
  ports:
    - {name: gossip, port: 7280, protocol: UDP}
    - {name: tcp-peer, port: 7281}
    - {name: tcp-bus, port: 7290}
---
# The shop's web server. Point your Ingress at it.
apiVersion: v1
kind: Service
metadata: {name: shop}
spec:
  selector: {app: shop, role: data}
  ports:
    - {name: http, port: 80, targetPort: http}
---
# The admin server of any ready data member.
apiVersion: v1
kind: Service
metadata: {name: shop-admin}
spec:
  selector: {app: shop, role: data}
  ports:
    - {name: admin, port: 7380}
