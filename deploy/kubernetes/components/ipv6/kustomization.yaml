# SPDX-License-Identifier: Apache-2.0
#
# For pods whose first address is an IPv6 address. Add this directory to the "components" of your kustomization.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target: {kind: StatefulSet, labelSelector: app.kubernetes.io/name=gossip}
    # The tests make the build fail if another patch has moved the arguments.
    patch: |-
      - {op: test, path: /spec/template/spec/containers/0/args/2, value: "--listen-addr=0.0.0.0:8080"}
      - {op: test, path: /spec/template/spec/containers/0/args/3, value: "--gossip-addr=0.0.0.0:7280"}
      - {op: test, path: /spec/template/spec/containers/0/args/4, value: "--advertise-addr=$(POD_IP):7280"}
      - {op: replace, path: /spec/template/spec/containers/0/args/2, value: "--listen-addr=[::]:8080"}
      - {op: replace, path: /spec/template/spec/containers/0/args/3, value: "--gossip-addr=[::]:7280"}
      - {op: replace, path: /spec/template/spec/containers/0/args/4, value: "--advertise-addr=[$(POD_IP)]:7280"}
