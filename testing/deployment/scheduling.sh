# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The tests of testing/deployment/containers that need the scheduler and the controllers, on three workers beside a tainted node.

add_node() { # NAME [TAINT]
  kubectl create -f - >/dev/null <<END
apiVersion: v1
kind: Node
metadata: {name: $1, labels: {kubernetes.io/hostname: $1}}
spec: {taints: [${2:-}]}
status: {capacity: {cpu: "16", memory: 64Gi, pods: "110"}}
END
}

start_controllers() {
  local name options=(--kubeconfig "$KUBECONFIG" --secure-port 0 --leader-elect=false)
  launch scheduler local kube-scheduler "${options[@]}"
  launch controllers local kube-controller-manager "${options[@]}" --flex-volume-plugin-dir "$WORK/flex" \
    --controllers statefulset,deployment,replicaset,job,persistentvolume-binder,disruption
  for name in worker-{1..3}; do add_node "$name"; done
  add_node control '{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}'
  printf -- '---\n{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {capacity: {storage: 10Gi},
    accessModes: [ReadWriteOnce], hostPath: {path: /unused}}}\n' volume-{1..5} | kubectl create -f - >/dev/null
}

holds() { kube get "$1" -o json | jq -e "$2" >/dev/null; } # RESOURCES JQ_CONDITION

await_pods() { eventually "$1 pods were not scheduled" holds pods "[.items[].spec.nodeName // empty] | length == $1"; } # COUNT

install_manifests() { kube apply --validate=strict --warnings-as-errors -k "$1" >/dev/null; } # KUSTOMIZATION

install_chart() { helm --namespace "$NAMESPACE" install one "$CURRENT/helm/gossip" "$@" >/dev/null; }

test_shared_namespace() {
  begin_scenario "the base, the chart and the manual's second cluster share a namespace"
  mkdir -p "$WORK/blue/gossip"
  cp -r "$CURRENT" "$WORK/blue/gossip"
  sed -n '/^<!-- file:kustomization.yaml/,/^```$/{/^[<`]/!p}' docs/operations/kubernetes.md >"$WORK/blue/kustomization.yaml"
  install_chart --set replicas=4
  await_pods 4
  install_manifests "$WORK/blue"
  await_pods 7
  install_manifests "$CURRENT/kubernetes/base"
  await_pods 10
  eventually "a disruption budget selects the pods of another cluster" holds poddisruptionbudgets '[.items[].status.expectedPods] == [3, 3, 4]'
  holds statefulsets,services,networkpolicies '[.items[] | select(.metadata.name | startswith("blue-")) | .. | ."app.kubernetes.io/name"? // empty]
    | unique == ["blue-gossip"]' || fail "the second cluster selects other pods"
  holds pod/blue-gossip-0 '.spec.containers[0].args | any(startswith("--allowed-host=blue-gossip,"))
    and map(select(test("^--(seed|cluster-id)=")) | contains("blue")) == [true, true]' || fail "the second cluster has the arguments of the first"
}

test_scheduling() {
  start_controllers
  begin_scenario "the production overlay is scheduled"
  install_manifests "$CURRENT/kubernetes/overlays/production"
  await_pods 5
  test_shared_namespace
  begin_scenario "the chart is scheduled on the network of the nodes"
  kubectl label --overwrite namespace "$NAMESPACE" pod-security.kubernetes.io/enforce=privileged >/dev/null
  install_chart --set hostNetwork=true
  await_pods 3
  holds pods 'all(.items[].spec; .hostNetwork and .dnsPolicy == "ClusterFirstWithHostNet")' || fail "the pods do not use the network of the nodes"
  stop scheduler controllers
}
