# SPDX-License-Identifier: Apache-2.0
#
# Runs five members with persistent volumes, and requires a bearer token for HTTP. Create the Secret with the tokens first:
#
#   kubectl create secret generic gossip-tokens --from-literal=read="$(openssl rand -hex 24)" \
#     --from-literal=write="$(openssl rand -hex 24)"
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
replicas:
  - name: gossip
    count: 5
patches:
  - path: members.yaml
