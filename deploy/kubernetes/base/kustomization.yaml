# SPDX-License-Identifier: Apache-2.0
#
# Runs three members. They need the Secrets "gossip" and "gossip-tokens", which docs/operations/kubernetes.md creates.
# If your members run without a secret, follow "Close an open cluster" on that page.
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
    newTag: 0.11.0-SNAPSHOT
