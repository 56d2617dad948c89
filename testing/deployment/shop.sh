# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The part "shop" of testing/deployment/containers. The control plane accepts deploy/shop, and creates and schedules its pods. This script then
# plays the kubelet: it runs each pod as the API server describes it, on a machine of its own, with the pod's variables, volumes,
# group, memory and probes. Instead of an image, a pod gets this machine's JDK, and what the Dockerfile names. Network policies are
# evaluated instead of being enforced.

declare -A pod_address=()

prepare_shop() {
  prepare_kubernetes
  command -v bwrap >/dev/null || fail "bwrap is not on the PATH. Install the package bubblewrap."
  prepare_jars
}

# Each image is a directory whose entries appear in the root of its containers.
assemble_images() {
  local shop=$WORK/images/shop gossip=$WORK/images/gossip/opt/gossip jdk
  jdk=$(home_of java)
  install -D -m 444 "$WORK/shop.jar" "$shop$(sed -n 's|^COPY .*target/shop.jar ||p' deploy/shop/Dockerfile)"
  install -D -m 444 gossip-cli/target/gossip.jar "$gossip/lib/gossip.jar"
  install -D deploy/docker/entrypoint "$gossip/entrypoint"
  mkdir "$gossip/bin"
  ln -s ../entrypoint "$gossip/bin/gossip"
  ln -s "$jdk" "$gossip/runtime"
}

pods() { kube get pods --selector "$1" -o json | jq -r '.items[].metadata.name'; } # SELECTOR

describe() { jq -r --arg pod "$1" "include \"kubernetes-pods\"; $2" -L config "$WORK/objects.json"; } # POD FILTER

connect_pods() {
  local pod n
  kube get pods,services,configmaps,secrets,networkpolicies -o json >"$WORK/objects.json"
  for pod in $(describe '' 'all_of("Pod").metadata.name'); do
    [[ -z ${pod_address[$pod]:-} ]] || continue
    n=$((${#pod_address[@]} + 1))
    add_machine "$n"
    machine[$pod]=${machine[$n]} pod_address[$pod]=10.90.0.$n
    on "$n" ip address add "10.90.0.$n/24" dev eth0
    describe "$pod" "services | \"10.90.0.$n \(.)\"" >>"$WORK/hosts"
  done
}

start_pod() { # POD
  local image user group name path source entry sandbox=() variables command
  image=$(describe "$1" 'container.image | capture("(?<name>[a-z]+):").name')
  if [[ $image == shop ]]; then entry=deploy/shop/Dockerfile; else entry=Dockerfile; fi
  user=$(sed -n 's/^USER \([0-9]*\):.*/\1/p' "$entry") group=$(describe "$1" pod.spec.securityContext.fsGroup)
  mapfile -t variables < <(describe "$1" 'variables | to_entries[] | "\(.key)=\(.value)"')
  eval "command=($(describe "$1" "container.command // $(sed -n 's/^ENTRYPOINT //p' "$entry") | @sh"))"

  for path in /usr /bin /lib /lib64 /etc "$(home_of java)"; do sandbox+=(--ro-bind-try "$path" "$path"); done
  for path in "$WORK/images/$image"/*; do sandbox+=(--ro-bind "$path" "/${path##*/}"); done
  while read -r name path; do
    source=$WORK/volumes/$name
    install -d -g "$group" -m 2770 "$source"
    sandbox+=(--perms 755 --dir "${path%/*}/" --bind "$source" "$path")
  done < <(describe "$1" mounts)
  while read -r path mode source; do
    base64 -d <<<"$source" | install -g "$group" -m "$(printf %o "$mode")" /dev/stdin "$WORK/volumes/$path"
  done < <(describe "$1" secret_files)

  launch "$1" "$1" bwrap --die-with-parent --unshare-pid "${sandbox[@]}" --ro-bind "$WORK/hosts" /etc/hosts --dev /dev --proc /proc \
    --remount-ro / --chdir / setpriv --reuid "$user" --regid "$user" --groups "$group" --no-new-privs \
    env -i PATH="/opt/gossip/bin:$(home_of java)/bin:/usr/bin:/bin" "${variables[@]}" \
    JAVA_TOOL_OPTIONS="-XX:MaxRAM=$(describe "$1" 'container.resources.limits.memory | rtrimstr("i")') -XX:TieredStopAtLevel=1" "${command[@]}"
}

passes() { # POD PORT [PATH]
  ! has_exited "$1" || fail "$1 exited"
  if (($# == 2)); then
    (: <"/dev/tcp/${pod_address[$1]}/$2") 2>/dev/null
  else
    curl -fs -m 30 -o /dev/null "http://${pod_address[$1]}:$2$3"
  fi
}

await_probes() { # POD
  local kind target
  for kind in startup readiness liveness; do
    read -r -a target <<<"$(describe "$1" "probe(\"$kind\")")"
    eventually "$1 does not pass its $kind probe" passes "$1" "${target[@]}"
  done
}

admin() { # TOKEN PATH
  curl -fs -m 30 -H "Authorization: Bearer $(<"$WORK/$1-token")" "http://${pod_address[shop-0]}:7380$2"
}

admin_shows() { admin read "$1" | jq -e "$2" >/dev/null; } # PATH JQ_CONDITION

install_shop() {
  begin_scenario "the shop is accepted and scheduled"
  java -jar gossip-cli/target/gossip.jar secret new >"$WORK/secrets"
  openssl rand -hex 24 >"$WORK/read-token"
  openssl rand -hex 24 >"$WORK/write-token"
  kube create secret generic shop --from-file={"$WORK/secrets","$WORK/read-token","$WORK/write-token"} >/dev/null
  install_manifests "$CURRENT/shop"
  await_pods 5
  holds pods '[.items[] | select(.metadata.labels.role == "data").spec.nodeName] | unique | length == 3' || fail "data members share a node"
  eventually "the disruption budget does not select the data members" holds poddisruptionbudget/shop '.status.expectedPods == 3'
}

test_shop_members() {
  local pod visits
  echo "its members start with the settings of their pods, and pass their probes"
  connect_pods
  for pod in $(pods app=shop); do start_pod "$pod"; done
  for pod in $(pods app=shop); do await_probes "$pod"; done
  eventually "the group lacks three durable voters" admin_shows /api/v1/group '.durable and (.voters | length) == 3'
  eventually "a member reports a problem" admin_shows /api/v1/problems '.problems == []'
  for pod in $(pods role=lite); do await "$pod" 'shipped order'; done
  for pod in $(pods role=data); do
    visits=$(curl -fs -m 30 -b "$WORK/cookies" -c "$WORK/cookies" -H 'Host: shop' "http://${pod_address[$pod]}:$(describe "$pod" 'target("shop")')")
  done
  [[ $visits == 'visit 3' ]] || fail "the data members do not share a session: $visits"
  grep -q 'encryption on' "$WORK/shop-0.log" || fail "the members do not use the secret"
  ! passes shop-0 7380 /metrics || fail "the admin server needs no token"
}

test_shop_backup() {
  local job backups=$WORK/volumes/shop-backups files
  echo "its backup job is scheduled, stores a backup, and deletes an old one"
  kube create job --from=cronjob/shop-backup first >/dev/null
  await_pods 6
  job=$(pods app=shop-backup)
  connect_pods
  mkdir "$backups"
  touch -d '16 days ago' "$backups/backup-old"
  start_pod "$job"
  eventually "the backup job does not end" has_exited "$job"
  # shellcheck disable=SC2154 # rig.sh sets it
  wait "${running[$job]}" || fail "the backup job failed"
  files=("$backups"/*)
  [[ ${#files[@]} == 1 && ! -e $backups/backup-old ]] || fail "the backups are: ${files[*]}"
  java -jar gossip-cli/target/gossip.jar group inspect "${files[0]}" >"$WORK/inspect.log" || fail "the backup is damaged"
  grep -q '^counters: *1$' "$WORK/inspect.log" || fail "the backup lacks the counter of the orders"
}

# A UDP socket with an ephemeral port only gets responses, which every policy admits.
listeners() { on "$1" ss -Hlntu | awk '{sub(/.*:/, "", $5)} $1 == "tcp" || $5 + 0 < 32768 {print $5 "/" toupper($1)}'; } # POD

# Compares the policy with the sockets that the members have really opened.
test_shop_policy() {
  local pod from port ports admitted lite job
  echo "its network policy admits every port of a member from the others, and only two from the backup job"
  lite=$(pods role=lite | sed -n 1p) job=$(pods app=shop-backup)
  for pod in shop-0 "$lite"; do
    ports=$(listeners "$pod")
    (($(wc -l <<<"$ports") >= 4)) || fail "$pod listens only on $ports"
    for from in shop-1 "$lite"; do
      admitted=$(describe "$pod" "admitted(\"$from\")")
      for port in $ports; do
        grep -qx "$port" <<<"$admitted" || fail "the policy blocks $port from $from to $pod"
      done
    done
  done
  admitted=$(describe shop-0 "[admitted(\"$job\")] | sort | join(\" \")")
  [[ $admitted == "$(describe shop-0 'target("shop-admin")')/TCP 8080/TCP" ]] || fail "the backup job may use $admitted"
}

test_shop() {
  start_servers
  start_controllers
  install_shop
  assemble_images
  add_switch
  ip address add 10.90.0.254/24 dev switch
  echo '127.0.0.1 localhost' >"$WORK/hosts"
  test_shop_members
  test_shop_backup
  test_shop_policy
  stop_all
}
