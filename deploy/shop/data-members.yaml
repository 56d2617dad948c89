# SPDX-License-Identifier: Apache-2.0
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: shop}
spec:
  serviceName: shop-members
  replicas: 3  # before going below 3, roll out GOSSIP_KEEP_VOTE=false
  podManagementPolicy: Parallel
  updateStrategy:
    rollingUpdate: {partition: 1000}  # only roll-out.sh replaces data members
  minReadySeconds: 10  # longer than the preStop hook
  selector:
    matchLabels: {app: shop, role: data}
  template:
    metadata:
      labels: {app: shop, role: data}
    spec:
      terminationGracePeriodSeconds: 80  # covers the handover
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:  # one on each node, if there are three
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app: shop, role: data}
      containers:
        - name: shop
          image: shop
          envFrom:
            - configMapRef: {name: shop-settings}
          env:
            - {name: GOSSIP_NODE_ID, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: GOSSIP_CONSISTENT_DATA_DIR, value: /var/lib/shop/consistent}
            - {name: GOSSIP_BACKUP_DOWNLOAD, value: "true"}
            - {name: HTTP_HOST, value: 0.0.0.0}  # the shop's own web server
            - {name: HTTP_PORT, value: "8080"}
          ports:
            - {name: http, containerPort: 8080}
            - {name: admin, containerPort: 7380}
          startupProbe:  # waits for the verticles, which /health/ready does not
            tcpSocket: {port: http}
            periodSeconds: 2
            failureThreshold: 43200  # a day, because a restart does not help a held member
          readinessProbe:
            httpGet: {path: /health/ready, port: admin}
            periodSeconds: 2
            timeoutSeconds: 3
          livenessProbe:
            httpGet: {path: /health/live, port: admin}
            timeoutSeconds: 3
          lifecycle:
            preStop:  # serves until the Services stop routing to it
              exec: {command: [sleep, "5"]}
          resources:  # no CPU limit, because a throttled member looks dead
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/shop}
            - {name: secrets, mountPath: /run/secrets/shop}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secrets, secret: {secretName: shop, defaultMode: 0440}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
