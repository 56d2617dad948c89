# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Runs shell functions in parallel, for .ci/run. Each lane has its own process group, so that everything it started can be
# stopped. The caller must call stop_lanes when it exits.

declare -A LANE_PIDS=()

start_lane() { # LOG_DIRECTORY FUNCTION
  local log=$1/$2.log
  : >"$log"
  # Without job control, the lane would share our process group and ignore SIGINT, which some tests send to their children.
  set -m
  (
    set +m
    "$2"
  ) </dev/null >>"$log" 2>&1 &
  LANE_PIDS[$2]=$!
  set +m
  # The output goes through a file, because a process that outlives the lane would keep a pipe open.
  tail -n +1 -f --pid="${LANE_PIDS[$2]}" "$log" | sed -u "s/^/[$2] /" &
}

# Gives the processes 15 s to clean up, for example to delete their network namespaces.
stop_lane() { # FUNCTION
  local group=-${LANE_PIDS[$1]} deadline=$((SECONDS + 15))
  kill -TERM -- "$group" || true
  while kill -0 -- "$group" && ((SECONDS < deadline)); do
    sleep 0.2
  done
  kill -KILL -- "$group" || true
  unset "LANE_PIDS[$1]"
} 2>/dev/null

stop_lanes() {
  local lane
  for lane in "${!LANE_PIDS[@]}"; do
    stop_lane "$lane"
  done
  wait
}

# Streams the output of the lanes, with their names as prefixes, and waits for all of them. If some failed, it repeats the end
# of their output and exits. Do not call it in a condition: that would switch off `set -e` in the lanes.
run_lanes() { # LOG_DIRECTORY FUNCTION...
  local logs=$1 lane failed=()
  for lane in "${@:2}"; do
    start_lane "$logs" "$lane"
  done
  while ((${#LANE_PIDS[@]} > 0)); do
    sleep 1
    for lane in "${!LANE_PIDS[@]}"; do
      ! kill -0 "${LANE_PIDS[$lane]}" 2>/dev/null || continue
      wait "${LANE_PIDS[$lane]}" || failed+=("$lane")
      stop_lane "$lane"
      printf '=== the lane %s ended (%s s)\n' "$lane" "$SECONDS"
    done
  done
  wait
  for lane in "${failed[@]}"; do
    printf '\n=== the end of the output of the lane %s\n' "$lane"
    tail -n 80 "$logs/$lane.log"
    printf 'FAILED: the lane %s\n' "$lane"
  done >&2
  ((${#failed[@]} == 0)) || exit 1
}
