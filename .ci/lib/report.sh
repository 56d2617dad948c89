# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Prints the report at the end of .ci/run. The causes of failures come last, because a CI service may keep only the last lines.

readonly CAUSE_LINES=20

cpu_seconds() { awk -F '[ms ]+' '{ sum += 60 * ($1 + $3) + $2 + $4 } END { printf "%d", sum }' "$LOGS/$1.cpu"; } # STEP

# Surefire's summary or else Maven's errors, and the messages of `fail`. Without any of these, the last lines.
cause() { # LOG
  {
    sed -nE '/^\[ERROR\] (Failures|Errors):/,/Tests run:/p' "$1" | grep -vE '^(\[[A-Z]+\] *(Failures:|Errors:)?)? *$' ||
      sed -nE '/To see the full stack trace/q; s/Failed to execute goal .* on project //; /^\[(ERROR\] .|WARNING\] .*\.java:)/p' "$1" | awk 'NR <= 8'
    sed -n '/^FAILED/p' "$1"
  } | grep . || tail -n 5 "$1"
}

print_causes() { # STEP...
  local name lines
  (($# > 0)) || return 0
  lines=$(($# > CAUSE_LINES / 2 ? 1 : CAUSE_LINES / $# - 1))
  echo
  for name in "$@"; do
    echo "$name: ${STATE[$name]}. Repeat it with: TEST_SEED=$TEST_SEED .ci/run $name"
    cause "$LOGS/$name.log" | awk -v lines="$lines" -v tree="$PWD/" '
      NR <= lines { if (at = index($0, tree)) $0 = substr($0, 1, at - 1) substr($0, at + length(tree)); print "  " substr($0, 1, 400) }'
  done
}

print_times() { # RESULT
  local name cpu note total=0 row='%-18s %-8s %8s %8s %8s%s\n'
  # shellcheck disable=SC2059 # one format for all rows
  printf "\n$row" step result start/s wall/s CPU/s
  for name in "${STEPS[@]}"; do
    if [[ -n ${TOOK[$name]:-} ]]; then
      cpu=$(cpu_seconds "$name") note=''
      total=$((total + cpu))
      [[ ${BUDGET[$name]} == - ]] || ((cpu <= ${BUDGET[$name]})) || note="  warning: above its budget of ${BUDGET[$name]}"
      printf "$row" "$name" "${STATE[$name]}" "${BEGAN[$name]}" "${TOOK[$name]}" "$cpu" "$note"
    elif [[ -n ${STATE[$name]:-} ]]; then
      printf '%-18s not run\n' "$name"
    fi
  done
  printf "$row" total "$1" 0 "$SECONDS" "$total"
}

# Returns 1 if a selected step failed or did not finish, and otherwise 3 if one skipped a check.
report_steps() {
  local name status=0 failed=() results=([0]=passed [1]=FAILED [3]=partial)
  for name in "${STEPS[@]}"; do
    case ${STATE[$name]:-passed} in
      passed) ;;
      skipped)
        ((status != 0)) || status=3
        sed -n "s/^.*--- SKIPPED/$name: SKIPPED/p" "$LOGS/$name.log"
        ;;
      FAILED | TIMEOUT)
        status=1 failed+=("$name")
        printf '\n=== the end of %s\n' "$LOGS/$name.log"
        tail -n 60 "$LOGS/$name.log"
        ;;
      *) status=1 ;;
    esac
  done
  echo
  print_due_steps
  print_times "${results[status]}"
  print_causes "${failed[@]}"
  return "$status"
}
