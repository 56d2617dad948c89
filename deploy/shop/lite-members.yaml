# SPDX-License-Identifier: Apache-2.0
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-lite}
spec:
  replicas: 2  # scale freely
  strategy:
    rollingUpdate: {maxUnavailable: 0}  # an old worker stops only when a new one is ready
  selector:
    matchLabels: {app: shop, role: lite}
  template:
    metadata:
      labels: {app: shop, role: lite}
    spec:
      terminationGracePeriodSeconds: 80
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: shop
          image: shop
          envFrom:
            - configMapRef: {name: shop-settings}
          env:
            - {name: GOSSIP_NODE_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: GOSSIP_LITE_MEMBER, value: "true"}
            - {name: HTTP_HOST, value: 0.0.0.0}  # only for the startup probe
            - {name: HTTP_PORT, value: "8080"}
          ports:
            - {name: http, containerPort: 8080}
            - {name: admin, containerPort: 7380}
          startupProbe:  # waits for the verticles, which /health/ready does not
            tcpSocket: {port: http}
            periodSeconds: 2
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /health/live, port: admin}
            timeoutSeconds: 3
          resources:
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets/shop}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secrets, secret: {secretName: shop, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
