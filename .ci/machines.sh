# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Machines on one switch, as network namespaces, and the processes that run on them. Source it only inside `unshare --net`.
# Each process logs to $work_dir/MEMBER.log, and all are killed when the script exits.

readonly TIMEOUT_SECONDS=120
unset "${!GOSSIP_@}"
work_dir=$(mktemp -d)
services=()
declare -A machine=() running=()

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  tail -n 30 "$work_dir"/*.log >&2 || true
  exit 1
}

end() { # PID...
  local pid
  for pid in "$@"; do
    { kill -KILL "$pid" && wait "$pid"; } 2>/dev/null || true
  done
}
trap 'end "${running[@]}" "${services[@]}" 2>/dev/null; rm -rf "$work_dir"' EXIT

on() { nsenter --net --target "${machine[$1]}" "${@:2}"; }

# The machine's eth0 has no address yet.
add_machine() { # N
  unshare --net sleep infinity &
  services+=("$!")
  machine[$1]=$!
  while [[ $(readlink "/proc/$!/ns/net") == "$(readlink /proc/$$/ns/net)" ]]; do sleep 0.01; done
  ip link add "to-$1" master switch up type veth peer name eth0 netns "$!"
  on "$1" ip link set lo up
  on "$1" ip link set eth0 up
}

launch() { # MEMBER MACHINE [VARIABLE=VALUE...] COMMAND...
  : >"$work_dir/$1.log"
  nsenter --net --target "${machine[$2]}" env "${@:3}" >>"$work_dir/$1.log" 2>&1 &
  running[$1]=$!
}

stop() { # MEMBER...
  local member
  for member in "$@"; do
    end "${running[$member]}" 2>/dev/null
    unset "running[$member]"
    rm "$work_dir/$member.log"
  done
}

await() { # MEMBER PATTERN [TIMES]
  local deadline=$((SECONDS + TIMEOUT_SECONDS))
  until (($(grep -c -- "$2" "$work_dir/$1.log") >= ${3:-1})); do
    ((SECONDS < deadline)) || fail "$1 did not log '$2'"
    [[ -z ${running[$1]:-} ]] || kill -0 "${running[$1]}" 2>/dev/null || fail "$1 exited before it logged '$2'"
    sleep 0.2
  done
}

eventually() { # FAILURE COMMAND...
  local deadline=$((SECONDS + TIMEOUT_SECONDS))
  until "${@:2}"; do
    ((SECONDS < deadline)) || fail "$1"
    sleep 0.2
  done
}

ip link set lo up
ip link add switch up type bridge
