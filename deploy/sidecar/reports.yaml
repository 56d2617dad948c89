# SPDX-License-Identifier: Apache-2.0
#
# A server in any language, with the gossip program as a native sidecar. It needs Kubernetes 1.30.
# Replace both images. See docs/guides/services-over-http.md.
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports}
spec:
  replicas: 2
  minReadySeconds: 5  # the sidecar's next check lists a new server before an old one is drained
  strategy:
    rollingUpdate: {maxUnavailable: 0}
  selector:
    matchLabels: {app: reports}
  template:
    metadata:
      labels: {app: reports, gossip-seed: "true"}
    spec:
      terminationGracePeriodSeconds: 60  # the sleep, the server's last requests, and 20 s for the sidecar's leave
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      initContainers:
        - name: gossip
          image: registry.example/gossip:VERSION
          restartPolicy: Always  # a native sidecar starts before the server, and stops after it
          args:
            - node
            - --cluster-id=shop
            - --node-id=$(POD_NAME)
            - --seed=gossip-seeds:7280
            - --gossip-addr=0.0.0.0:7280
            - --advertise-addr=$(POD_IP):7280
            - --peer-port=7281
            - --listen-addr=0.0.0.0:10000  # for the probes
            - --secret-file=/run/secrets/gossip/secrets
            - --read-token-file=/run/secrets/gossip/read-token
            - --write-token-file=/run/secrets/gossip/write-token
            - --service=none
            - --offer=reports=http://:9100/health+version=2
          env:
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: GOSSIP_TOKEN_FILE, value: /run/secrets/gossip/write-token}
          lifecycle:
            # Not in the server's hook: that also runs when only the server restarts, and would leave the sidecar drained.
            preStop:
              exec: {command: [gossip, drain]}
          startupProbe:
            httpGet: {path: /health/live, port: 10000}
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 300
          readinessProbe:
            httpGet: {path: /health/ready, port: 10000}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /health/live, port: 10000}
            timeoutSeconds: 3
          resources:
            requests: {cpu: 100m, memory: 384Mi}
            limits: {memory: 384Mi}  # with room for the command in the hook
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: secrets, mountPath: /run/secrets/gossip}
            - {name: tmp, mountPath: /tmp}
      containers:
        - name: reports
          image: registry.example/reports:1
          lifecycle:
            # The server gets SIGTERM only after the sidecar's hook has started its command, and the members have confirmed the drain.
            preStop:
              sleep: {seconds: 15}
          readinessProbe:
            httpGet: {path: /health, port: 9100, httpHeaders: [{name: Host, value: reports}]}  # the host that callers send
            periodSeconds: 2
            timeoutSeconds: 3
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
      volumes:
        - {name: secrets, secret: {secretName: gossip-sidecar, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
---
# The seed name, which resolves to every pod with the label.
apiVersion: v1
kind: Service
metadata: {name: gossip-seeds}
spec:
  clusterIP: None
  publishNotReadyAddresses: true  # members find each other before they are ready
  selector: {gossip-seed: "true"}
  ports:
    - {name: gossip, port: 7280, protocol: UDP}
    - {name: tcp-peer, port: 7281}
