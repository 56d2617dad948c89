# SPDX-License-Identifier: Apache-2.0
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - members.yaml
  - services.yaml
  - disruption.yaml
  - network.yaml
  - container-name
labels:
  - pairs:
      app.kubernetes.io/name: gossip
    includeSelectors: true
    includeTemplates: true
images:
  - name: gossip
    newTag: 0.10.0-SNAPSHOT
