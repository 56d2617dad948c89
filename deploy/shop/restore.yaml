# SPDX-License-Identifier: Apache-2.0
# A pod with the backups and the gossip command. It runs only during a restore; see docs/operations/recovery.md.
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop-restore}
spec:
  replicas: 0
  selector:
    matchLabels: {app: shop-backup, role: restore}
  template:
    metadata:
      labels: {app: shop-backup, role: restore}
    spec:
      terminationGracePeriodSeconds: 1  # as the first process, sleep ignores SIGTERM
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: restore
          image: gossip
          command: [sleep, infinity]
          workingDir: /backups
          env:
            - {name: GOSSIP_TOKEN_FILE, value: /run/secrets/shop/write-token}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: backups, mountPath: /backups, readOnly: true}
            - {name: token, mountPath: /run/secrets/shop}
      volumes:
        - {name: backups, persistentVolumeClaim: {claimName: shop-backups}}
        - name: token
          secret: {secretName: shop, defaultMode: 0440, items: [{key: write-token, path: write-token}]}
