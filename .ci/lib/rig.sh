# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Network namespaces, machines in them, and the processes that run on those. Source it from the root of the tree. The namespaces
# have no names and no link to the outside. Each process logs to $work_dir/MEMBER.log, and all are killed when the script exits.

# The prefix of a command that gets a network of its own, with only a loopback. It needs root.
readonly ISOLATED=(unshare --net sh -c 'ip link set lo up && exec "$@"' sh)

# The prefix of a background command that must end even if the script is killed, when no trap runs.
readonly SUPERVISED=(setpriv --pdeathsig KILL)

# Each wait may take timeout_seconds. A script that sets limit_seconds instead bounds its whole run.
timeout_seconds=120 limit_seconds='' poll_seconds=0.2
work_dir=''
services=() switch=()
declare -A machine=() running=()

fail() {
  printf 'FAILED: %s\n' "$*" >&2
  [[ -z $work_dir ]] || tail -n 30 "$work_dir"/*.log >&2 2>/dev/null || true
  exit 1
}

skip() {
  echo "--- SKIPPED, $*"
  exit 0
}

has_namespaces() { "${ISOLATED[@]}" true 2>/dev/null; }
has_firewall() { "${ISOLATED[@]}" nft list ruleset 2>/dev/null; }

end() { # PID...
  local pid
  for pid in "$@"; do
    { kill -KILL "$pid" && wait "$pid"; } 2>/dev/null || true
  done
}

use_work_dir() { # [DIRECTORY]
  work_dir=${1:-$(mktemp -d)}
  trap 'end "${running[@]}" "${services[@]}" 2>/dev/null; rm -rf "$work_dir"' EXIT
}

# Beyond the loopback, a member needs a secret and an HTTP server needs a token. This writes either.
create_credential() { (umask 077 && head -c 32 /dev/urandom | base64 >"$1"); } # FILE

# A user other than root gets the privileges from a user namespace.
choose_unshare() {
  unshare=(unshare --net --mount)
  has_namespaces || unshare+=(--map-root-user)
}

can_enter_namespace() { choose_unshare && "${unshare[@]}" ip link add probe type bridge 2>/dev/null; }

# The process id survives exec, and tells this script from those that it calls.
is_in_namespace() { [[ ${RIG_PID:-} == "$$" ]]; }

# Starts the script again in a new namespace, where this call returns. That namespace is the machine `local`.
enter_namespace() { # SCRIPT ARGUMENT...
  if ! is_in_namespace; then
    choose_unshare
    RIG_PID=$$ RIG_WORK_DIR=$work_dir exec "${unshare[@]}" "$@"
  fi
  use_work_dir "$RIG_WORK_DIR"
  unset "${!GOSSIP_@}"
  ip link set lo up
  machine[local]=$$
}

on() { nsenter --net --target "${machine[$1]}" "${@:2}"; } # MACHINE COMMAND...

# Connects the machines that are added later.
add_switch() {
  on local ip link add switch up type bridge
  switch=(master switch)
}

# The machine's eth0 has no address yet. The other end of its cable is to-N.
add_machine() { # N
  "${SUPERVISED[@]}" unshare --net sleep infinity &
  services+=("$!")
  machine[$1]=$!
  while [[ $(readlink "/proc/$!/ns/net") == "$(readlink /proc/$$/ns/net)" ]]; do sleep 0.01; done
  on local ip link add "to-$1" "${switch[@]}" up type veth peer name eth0 netns "$!"
  on "$1" ip link set lo up
  on "$1" ip link set eth0 up
}

launch() { # MEMBER MACHINE [VARIABLE=VALUE...] COMMAND...
  : >"$work_dir/$1.log"
  "${SUPERVISED[@]}" nsenter --net --target "${machine[$2]}" env "${@:3}" >>"$work_dir/$1.log" 2>&1 &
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

stop_all() { stop "${!running[@]}"; }

eventually() { # FAILURE COMMAND...
  local deadline=${limit_seconds:-$((SECONDS + timeout_seconds))}
  until "${@:2}"; do
    ((SECONDS < deadline)) || fail "$1"
    sleep "$poll_seconds"
  done
}

has_exited() { [[ -n ${running[$1]:-} ]] && ! kill -0 "${running[$1]}" 2>/dev/null; } # MEMBER

# The log is read last, because a member may log the line just before it exits.
has_logged() { # MEMBER PATTERN TIMES
  local exited=''
  ! has_exited "$1" || exited=yes
  (($(grep -c -- "$2" "$work_dir/$1.log") >= $3)) && return 0
  [[ -z $exited ]] || fail "$1 exited before it logged '$2'"
  return 1
}

await() { eventually "$1 did not log '$2'" has_logged "$1" "$2" "${3:-1}"; } # MEMBER PATTERN [TIMES]
