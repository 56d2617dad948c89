# SPDX-License-Identifier: Apache-2.0
#
# Runs five members with persistent volumes. They need the same Secrets as those of the base.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
replicas:
  - name: gossip
    count: 5
patches:
  - path: members.yaml
