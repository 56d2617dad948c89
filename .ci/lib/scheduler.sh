# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Schedules the steps of .ci/run. A step starts when the steps that it needs have passed and a lane is free, in the order of
# declaration. It has its own process group, so that everything it started can be stopped.
#
# The caller sets LANES and LOGS, defines `perform STEP COMMAND...`, and calls stop_steps when it exits.

STEPS=()
declare -A MINUTES=() NICE=() NEEDS=() COMMAND=() STATE=() PID=() BEGAN=() TOOK=()

step() { # NAME TIME_LIMIT_IN_MINUTES NICENESS NEEDED,STEPS|- COMMAND...
  STEPS+=("$1")
  MINUTES[$1]=$2 NICE[$1]=$3 NEEDS[$1]=${4#-} COMMAND[$1]=$(printf '%q ' "${@:5}")
}

# Also selects the steps that it needs.
select_step() { # STEP
  local needed
  STATE[$1]=waiting
  for needed in ${NEEDS[$1]//,/ }; do
    select_step "$needed"
  done
}

can_start() { # STEP
  local needed
  [[ ${STATE[$1]:-} == waiting ]] && ((${#PID[@]} < LANES)) || return 1
  for needed in ${NEEDS[$1]//,/ }; do
    [[ ${STATE[$needed]} == passed || ${STATE[$needed]} == partial ]] || return 1
  done
}

start_step() { # STEP
  local log=$LOGS/$1.log
  : >"$log"
  : >"$LOGS/$1.cpu"
  printf '=== %s begins (%s s)\n' "$1" "$SECONDS"
  # Without job control, the step would share our process group and ignore SIGINT, which some tests send to their children.
  set -m
  (
    set +m
    CPU_FILE=$LOGS/$1.cpu # Not local, because a failure leaves the function before the trap runs.
    trap 'times >"$CPU_FILE"' EXIT
    renice -n "${NICE[$1]}" -p "$BASHPID" >/dev/null || true
    eval "perform $1 ${COMMAND[$1]}"
  ) </dev/null >>"$log" 2>&1 &
  PID[$1]=$! BEGAN[$1]=$SECONDS STATE[$1]=running
  set +m
  # The output goes through a file, because a process that outlives the step would keep a pipe open.
  tail -n +1 -f --pid="${PID[$1]}" "$log" | sed -u "s/^/[$1] /" &
}

# Gives the processes 15 s to clean up, for example to delete their network namespaces.
end_step() { # STEP STATE
  local group=-${PID[$1]} deadline=$((SECONDS + 15))
  STATE[$1]=$2 TOOK[$1]=$((SECONDS - ${BEGAN[$1]}))
  kill -TERM -- "$group" || true
  while kill -0 -- "$group" && ((SECONDS < deadline)); do
    sleep 0.2
  done
  kill -KILL -- "$group" || true
  unset "PID[$1]"
  printf '=== %s: %s (%s s)\n' "$1" "$2" "$SECONDS"
} 2>/dev/null

watch_step() { # STEP
  if kill -0 "${PID[$1]}" 2>/dev/null; then
    ((SECONDS - ${BEGAN[$1]} < 60 * ${MINUTES[$1]})) || end_step "$1" TIMEOUT
  elif ! wait "${PID[$1]}"; then
    end_step "$1" FAILED
  elif grep -q -e '--- SKIPPED' "$LOGS/$1.log"; then
    end_step "$1" partial
  else
    end_step "$1" passed
  fi
}

stop_steps() {
  local name
  for name in "${!PID[@]}"; do
    end_step "$name" STOPPED
  done
  wait
}

# A failure stops only the steps that need the failed one. Do not call this in a condition: that would switch off `set -e` in the steps.
run_steps() {
  local name
  while :; do
    for name in "${STEPS[@]}"; do
      if can_start "$name"; then
        start_step "$name"
      fi
    done
    ((${#PID[@]} > 0)) || break
    sleep 0.5
    for name in "${!PID[@]}"; do
      watch_step "$name"
    done
  done
  wait
}

cpu_seconds() { awk -F '[ms ]+' '{ sum += 60 * ($1 + $3) + $2 + $4 } END { printf "%d", sum }' "$LOGS/$1.cpu"; } # STEP

# Repeats Surefire's summary and the message of `fail`, or else the first errors, or else the last lines.
print_cause() { # STEP
  local log=$LOGS/$1.log cause
  cause=$(sed -nE '/^\[ERROR\] (Failures|Errors):/,/Tests run:/p; /^FAILED/p' "$log")
  [[ -n $cause ]] || cause=$(grep -E '^\[(ERROR\]|WARNING\] .*\.java:)' "$log") || cause=$(tail -n 5 "$log")
  printf '\n%s: %s. Repeat it with: TEST_SEED=%s .ci/run %s\n' "$1" "${STATE[$1]}" "${TEST_SEED:-}" "$1"
  awk 'NR <= 8 { print "  " substr($0, 1, 300) }' <<<"$cause"
}

# Prints the end of each failed step's output, what was skipped, and the times. Fails unless every selected step has passed.
report_steps() {
  local name status=0 result=passed
  for name in "${STEPS[@]}"; do
    case ${STATE[$name]:-passed} in
      passed) ;;
      partial) result=partial && sed -n "s/^.*--- SKIPPED/$name: SKIPPED/p" "$LOGS/$name.log" ;;
      waiting) status=1 ;;
      *)
        status=1
        printf '\n=== the end of %s\n' "$LOGS/$name.log"
        tail -n 60 "$LOGS/$name.log"
        ;;
    esac
  done
  printf '\n%-18s %-8s %8s %8s %8s\n' step result 'start/s' 'wall/s' 'CPU/s'
  for name in "${STEPS[@]}"; do
    if [[ -n ${TOOK[$name]:-} ]]; then
      printf '%-18s %-8s %8s %8s %8s\n' "$name" "${STATE[$name]}" "${BEGAN[$name]}" "${TOOK[$name]}" "$(cpu_seconds "$name")"
    elif [[ -n ${STATE[$name]:-} ]]; then
      printf '%-18s not run\n' "$name"
    fi
  done
  printf '%-18s %-8s %8s %8s\n' total "$( ((status)) && echo FAILED || echo "$result")" 0 "$SECONDS"
  # Last, because a CI service may keep only the last lines.
  for name in "${STEPS[@]}"; do
    [[ ! ${STATE[$name]:-} =~ FAILED|TIMEOUT ]] || print_cause "$name"
  done
  return "$status"
}
