# SPDX-License-Identifier: Apache-2.0
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [data-members.yaml, lite-members.yaml, services.yaml, disruption.yaml, network.yaml, backup.yaml, restore.yaml]
configMapGenerator:
  - {name: shop-settings, envs: [settings.env]}  # a change needs a rolling update
images:
  - {name: shop, newName: registry.example/shop, newTag: "1"}
  - {name: gossip, newName: registry.example/gossip, newTag: 0.11.0-SNAPSHOT}
