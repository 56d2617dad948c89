# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash disable=SC2154 # the variables of the rig
#
# The tests of docs/guides/services-over-http.md share the guide's blocks, and its three machines, which have its addresses.
# The blocks run in $work_dir. Source it after .ci/lib/rig.sh. PROGRAM_CLASS_PATH replaces gossip-cli/target/gossip.jar.

readonly ROOT=$PWD CLASS_PATH=${PROGRAM_CLASS_PATH:-$PWD/gossip-cli/target/gossip.jar}
readonly JAVA=(java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx96m)
readonly PYTHON=1 NODE=2 CALLER=3
export no_proxy='*'
PATH+=:/usr/sbin

require() { command -v "$1" >/dev/null || fail "$1 is not on the PATH. Install the package ${2:-$1}"; } # PROGRAM [PACKAGE]
guide_block() { sed -n "/^<!-- client: $1 -->/"',/^```$/{/^```/d;/^<!--/d;p}' "$ROOT/docs/guides/services-over-http.md" | grep '' || fail "the guide has no block $1"; } # NAME
run_block() { on "$1" sh -ec "$(guide_block "$2")" 2>>"$work_dir/blocks.log"; } # MACHINE NAME
get() { on "$1" curl -fs --max-time 60 "${@:2}"; } # MACHINE ARGUMENT...
api() { get "$1" -H "Authorization: Bearer $(<write-token)" "http://127.0.0.1:10000$2" "${@:3}"; } # MACHINE PATH ARGUMENT...
prints() { "${@:2}" >"$work_dir/last.log" && grep -qE -- "$1" "$work_dir/last.log"; } # PATTERN COMMAND...

# Waits until another member than the provider's shows the state of an offer.
await_state() { # MACHINE STATE [REASON]
  eventually "the offer of machine $1 is not $2 ${3:-}" \
    prints "\"address\":\"192.0.2.$1:9100\"[^}]*\"state\":\"$2\"[^}]*${3:-}" api "$CALLER" /api/v1/offers
}

prepare_machines() {
  local n
  cd "$work_dir" || exit
  mkdir bin
  printf '#!/usr/bin/env bash\nexec %s -cp %q io.gossip.cli.Main "$@"\n' "${JAVA[*]}" "$CLASS_PATH" >bin/gossip
  chmod +x bin/gossip
  PATH=$work_dir/bin:$PATH
  add_switch
  for n in "$PYTHON" "$NODE" "$CALLER"; do
    add_machine "$n"
    on "$n" ip address add "192.0.2.$n/24" dev eth0
  done
  run_block local secrets.sh
  guide_block gossip.yaml >gossip.yaml
  sed '/^offer:/,$d' gossip.yaml >caller.yaml
}

start_sidecar() { # MACHINE
  local command
  command=$(guide_block start.sh)
  [[ $1 != "$CALLER" ]] || command=${command/gossip.yaml/caller.yaml}
  launch "m$1" "$1" sh -c "exec ${command/reports-1/m$1}"
}

start_java() { # NAME GOSSIP_PORT CLASS_PATH SOURCE ARGUMENT...
  launch "$1" "$CALLER" GOSSIP_CLUSTER_ID=shop "GOSSIP_NODE_ID=$1" "GOSSIP_GOSSIP_ADDR=192.0.2.$CALLER:$2" \
    GOSSIP_SEED=192.0.2.1:7280,192.0.2.2:7280 GOSSIP_SECRET_FILE=secrets "${JAVA[@]}" -cp "$3" "$ROOT/testing/system/$4" "${@:5}"
}

start_server() { # MACHINE [HOST]
  local command=(python3 "$ROOT/testing/system/servers/reports.py")
  [[ $1 == "$PYTHON" ]] || command=(node "$ROOT/testing/system/servers/reports.js")
  launch "server$1" "$1" "${command[@]}" "${2:-0.0.0.0}" "sick$1"
}

terminate() { # MEMBER
  kill -TERM "${running[$1]}"
  eventually "$1 does not end" has_exited "$1"
  wait "${running[$1]}" 2>/dev/null || true
}

# Runs the guide's rollout on a machine. The command replaces the step that restarts the server.
roll_out() ( # MACHINE COMMAND
  export GOSSIP_TOKEN_FILE=write-token
  on "$1" sh -c "$(guide_block rollout.sh | sed "s|restart-server|$2|")" >>rollout.log 2>&1
)

# Writes the guide's configuration, and a command bin/nginx that uses it.
configure_nginx() {
  cat >nginx.conf <<END
user root; daemon off; pid nginx.pid; error_log stderr; events {}
$(grep -o 'worker_shutdown_timeout [^;]*;' "$ROOT/docs/guides/services-over-http.md")
http {
  access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
  $(guide_block nginx.conf | sed "s|/etc/nginx|$work_dir|")
}
END
  printf '#!/bin/sh\nexec %s -e stderr -p %s/ -c nginx.conf "$@"\n' "$(command -v nginx)" "$work_dir" >bin/nginx
  chmod +x bin/nginx
}

# nginx gets a PID namespace, so that its workers end with it. The poller's "nginx" finds this instance.
start_nginx() {
  configure_nginx
  cp "$ROOT/deploy/sidecar/follow.py" .
  launch nginx "$CALLER" unshare --pid --kill-child sh -ec \
    "$(guide_block follow.sh | sed "s|/etc/nginx|$work_dir|; s|systemctl reload nginx|nginx -s reload|; s|systemctl restart nginx|nginx \&|")"
}
