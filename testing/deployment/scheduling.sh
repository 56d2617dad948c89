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

# The next three functions play the kubelet.
set_ready() { # STATUS POD...
  local pod
  for pod in "${@:2}"; do
    kube patch pod "$pod" --subresource status --type merge \
      --patch "status: {phase: Running, conditions: [{type: Ready, status: '$1', lastTransitionTime: '2020-01-01T00:00:00Z'}]}" >/dev/null
  done
}

end_stopping_pods() {
  kube get pods -o json | jq -r '.items[].metadata | select(.deletionTimestamp).name' |
    xargs -r kubectl --namespace "$NAMESPACE" delete pod --force --ignore-not-found >/dev/null 2>&1
}

has_image() { end_stopping_pods && holds "pod/$1" ".spec.containers[0].image == \"$2\"" 2>/dev/null; } # POD IMAGE

start_with() { # POD IMAGE
  eventually "$1 does not get the image $2" has_image "$1" "$2"
  set_ready True "$1"
}

has_partition() { holds statefulset/shop ".spec.updateStrategy.rollingUpdate.partition == $1"; }

old_members() { kube get pods shop-{0,1} -o json | jq -c '[.items[].metadata | .uid, .deletionTimestamp]'; }

roll_out_image() { # IMAGE
  kube set image statefulset/shop "shop=$1" >/dev/null
  launch roll-out local sh "$CURRENT/shop/roll-out.sh"
}

# The controller deletes the unready pods only from 1.37 on, so the partition that protects them is checked too.
test_stalled_update() {
  local pod old former=registry.example/shop:1
  begin_scenario "an outage during a stalled update of the shop stops no old member, and the update can be corrected"
  kubectl config set-context --current --namespace "$NAMESPACE" >/dev/null
  install_manifests "$CURRENT/shop"
  for pod in shop-{0..2}; do start_with "$pod" "$former"; done
  old=$(old_members)
  roll_out_image faulty
  eventually "the update does not begin" has_image shop-2 faulty
  await roll-out 'waiting until all' 2
  set_ready False shop-{0,1}
  eventually "the controller does not notice the outage" holds statefulset/shop '.status.availableReplicas == 0'
  has_partition 2 && [[ $(old_members) == "$old" ]] || fail "the update has reached an old member"
  set_ready True shop-{0,1}

  kube set image statefulset/shop shop=corrected >/dev/null
  eventually "the script goes on after another change" has_exited roll-out
  has_partition 1000 || fail "the script has not frozen the update"
  kube delete pod shop-2 --wait=false >/dev/null
  start_with shop-2 "$former"
  roll_out_image corrected
  for pod in shop-{2..0}; do start_with "$pod" corrected; done
  await roll-out 'all pods are up to date'
  eventually "the script does not freeze the next update" has_partition 1000
  kubectl config set-context --current --namespace default >/dev/null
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
  test_stalled_update
  stop scheduler controllers
}
