# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# What the parts of testing/deployment/kubernetes share: the namespace, the commands of the manual, and the record of what happened to pods and clients.
# The functions run in a scratch copy of deploy/, with a private kubeconfig whose only context names the test's namespace.

namespace='' forwarder='' background=()

enter_cluster() { # KUBECONFIG
  unset "${!HELM_@}" "${!GOSSIP_@}" "${!KUBERNETES_@}"
  (umask 077 && kubectl --kubeconfig "$1" config view --minify --flatten >kubeconfig)
  export KUBECONFIG=$PWD/kubeconfig
  namespace=$(kubectl create -o 'jsonpath={.metadata.name}' -f - <<<'
apiVersion: v1
kind: Namespace
metadata: {generateName: gossip-test-, labels: {pod-security.kubernetes.io/enforce: restricted}}')
  kubectl config set-context --current --namespace "$namespace" >/dev/null
  echo "namespace $namespace in $(kubectl config current-context), Kubernetes $(kubectl version -o json | jq -r .serverVersion.gitVersion)"
  in_background record_pods
}

leave_cluster() {
  local group
  for group in "${background[@]}" $forwarder; do kill -- "-$group" 2>/dev/null || true; done
  [[ -n $namespace ]] || return 0
  kubectl --namespace "$namespace" get pods,events -o wide >"$LOGS/events.txt" || true
  kubectl delete namespace "$namespace" --timeout 5m
}

# The command gets a process group, so that its children end with it.
in_background() { # COMMAND...
  set -m
  "$@" </dev/null &
  background+=("$!")
  set +m
}

# Runs the block that follows "<!-- kubernetes:NAME -->" in the manual. In a console block, only the lines with a prompt are commands.
page() { # NAME [PLACEHOLDER=VALUE...]
  local commands pair
  commands=$(sed -n "/<!-- kubernetes:$1 -->/,/\`\`\`\$/p" "$ROOT"/docs/operations/*.md | sed '1,2d; $d')
  [[ $commands != '$ '* ]] || commands=$(sed -n 's/^\$ //p' <<<"$commands")
  [[ -n $commands ]] || fail "the manual has no block $1"
  for pair in "${@:2}" "registry.example=$REGISTRY"; do commands=${commands//"${pair%%=*}"/${pair#*=}}; done
  printf '%(%T)T %s\n' -1 "$commands" >>"$LOGS/commands.log"
  timeout --foreground 900 bash -eo pipefail -c "$commands" 2>&1 | tee -a "$LOGS/commands.log" >"$1.out"
}

must() { page "$@" || fail "the block $1 of the manual failed"; } # NAME [PLACEHOLDER=VALUE...]

# Nothing may be sent to the local port before this returns, because another program could own it.
forward() { # COMMAND...
  [[ -z $forwarder ]] || { kill -- "-$forwarder" && wait "$forwarder"; } 2>/dev/null || true
  : >forward.out
  in_background "$@" >>forward.out 2>&1
  forwarder=${background[-1]}
  unset 'background[-1]'
  timeout_seconds=60 eventually "cannot forward a port. Are 7380 and 8080 free?" grep -q '^Forwarding from 127.0.0.1' forward.out
}

# Appends each change of a pod to pods.txt, and keeps the log of each container. The API server ends a watch after a while.
record_pods() {
  local pod role state container exit_code log
  while sleep 1; do kubectl get pods --watch -o json || true; done | jq -r --unbuffered '.status.containerStatuses[0] as $c | [
      .metadata.name, .metadata.labels.role // "-",
      if $c.restartCount > 0 then "restarted" elif .metadata.deletionTimestamp then "stopping" elif $c.ready then "ready" else "unready" end,
      if $c.state.running then $c.containerID[-8:] else "-" end, $c.state.terminated.exitCode // "-"] | @tsv' |
    while read -r pod role state container exit_code; do
      printf '%(%T)T %s\n' -1 "$pod $role $state $exit_code" >>"$LOGS/pods.txt"
      log=$LOGS/pods/$pod.$container
      [[ $container != - && ! -e $log ]] || continue
      : >"$log"
      kubectl logs --follow --timestamps "$pod" >>"$log" 2>&1 </dev/null &
    done
}

holds() { kubectl get "$1" -o json 2>/dev/null | jq -es "length == 1 and (.[0] | $2)" >/dev/null; } # RESOURCES JQ_CONDITION

settle() {
  eventually "the pods do not settle" holds statefulsets,deployments,pods '.items | all(
    if .kind == "Pod" then .metadata.deletionTimestamp == null
    else .status.observedGeneration == .metadata.generation
      and ([.spec.replicas, (.status | .replicas, .updatedReplicas, .availableReplicas) | . // 0] | unique | length == 1) end)'
}

start_visitors() { # SERVICE PORT PATH [TOKEN]
  jq -n --arg image "$REGISTRY/gossip:$VERSION" --rawfile script "$ROOT/testing/deployment/visitors" '{apiVersion: "v1", kind: "Pod", metadata: {name: "visitors"},
    spec: {automountServiceAccountToken: false, containers: [{
      name: "visitors", image: $image, command: (["bash", "-c", $script, "visitors"] + $ARGS.positional), resources: {requests: {cpu: "100m"}},
      securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false, capabilities: {drop: ["ALL"]}, seccompProfile: {type: "RuntimeDefault"}}
    }]}}' --args "$@" | kubectl create -f - >/dev/null
  await_visits
}

stop_visitors() { kubectl delete pod visitors --ignore-not-found >/dev/null; }

lines() { grep -hsE -- "$2" "$LOGS/pods/$1"* || true; } # POD_PREFIX PATTERN

count() { lines "$@" | wc -l; } # POD_PREFIX PATTERN

has_lines() { (($(count "$2" "$3") >= $1)); } # COUNT POD_PREFIX PATTERN

await_lines() { eventually "$2 no longer logs '$3'" has_lines $(($(count "$2" "$3") + $1)) "$2" "$3"; } # FURTHER POD_PREFIX PATTERN

order_numbers() { lines shop 'shipped order' | awk '{print $4}' | sort -n; }

# Prints the lowest number of ready pods of a role, from a line of pods.txt on.
fewest_ready() { # ROLE LINE
  awk -v role="$1" -v from="$2" '
    $3 == role { ready += ($4 == "ready") - was[$2]; was[$2] = ($4 == "ready") }
    NR == from || ready < fewest { fewest = ready }
    END { print fewest + 0 }' "$LOGS/pods.txt"
}

# Harm fails the current part, but the next ones still run. Each line of its input is one finding.
record_harm() { cat >>harm; }

# Prints the findings that no earlier call has printed.
new_harm() {
  {
    lines visitors FAILED
    lines shop 'an order failed'
    grep -E ' restarted | (data|lite) [a-z]+ 137$' "$LOGS/pods.txt" || true
    order_numbers | uniq -d | sed 's/^/repeated order number /'
  } | record_harm
  touch "$LOGS/harm.txt"
  sort -u harm | comm -23 - "$LOGS/harm.txt"
  sort -u harm >"$LOGS/harm.txt"
}

# Every visitor gets two turns, in which a lost session shows.
await_visits() { await_lines 20 visitors ' ok$'; }

await_orders() { await_lines 4 shop 'placed order'; }

# An election is no outage. Nor is the view of the containers that the test has isolated, whose logs the file "isolated" names.
outages() {
  touch isolated
  { grep -hE --exclude-from isolated 'has no quorum|may be lost' "$LOGS"/pods/shop* || true; } | sed '/an election can take that long/d' | sort
}

# Runs an operation on the shop that nobody may notice.
unnoticed() { # COMMAND...
  local from
  from=$(wc -l <"$LOGS/pods.txt")
  outages >earlier
  "$@"
  settle
  await_visits
  await_orders
  {
    outages | comm -23 - earlier
    (($(fewest_ready data "$from") >= 2)) || echo "fewer than two data members were ready after line $from of pods.txt"
    (($(fewest_ready lite "$from") >= 1)) || echo "no worker was ready after line $from of pods.txt"
  } | record_harm
}
