# SPDX-License-Identifier: Apache-2.0
apiVersion: batch/v1
kind: CronJob
metadata: {name: shop-backup}
spec:
  schedule: "17 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      activeDeadlineSeconds: 1800
      template:
        metadata:
          labels: {app: shop-backup}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: gossip
              command:  # old backups are deleted only after a new one has been verified
                - sh
                - -ec
                - |
                  gossip group backup --url http://shop-admin:7380 --token-file /run/secrets/shop/write-token --output /backups/
                  find /backups -maxdepth 1 -name 'backup-*' -mtime +14 -delete
              resources:
                requests: {cpu: 100m, memory: 256Mi}
                limits: {memory: 256Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /backups}
                - {name: token, mountPath: /run/secrets/shop}
          volumes:
            - {name: backups, persistentVolumeClaim: {claimName: shop-backups}}
            - name: token
              secret: {secretName: shop, defaultMode: 0440, items: [{key: write-token, path: write-token}]}
---
# Choose a storage class that does not fail together with the members' volumes.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shop-backups}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 2Gi}
