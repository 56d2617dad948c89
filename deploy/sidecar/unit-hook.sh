#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# usage: unit-hook.sh SERVICE stopping|started|ended
#
# Drains SERVICE while its systemd unit restarts. Call it from ExecStop, ExecStartPost and ExecStopPost. It ends only a drain that it
# has begun, and remembers that one in a file. GOSSIP_URL and GOSSIP_TOKEN_FILE select the sidecar and its token for writing.
set -u
service=${1:?usage: unit-hook.sh SERVICE stopping|started|ended}
marker=/run/gossip-drained-$service

# These are meant for the unit's server, whose heap size, agents and ports do not suit the command.
unset JAVA_OPTS JDK_JAVA_OPTIONS JAVA_TOOL_OPTIONS _JAVA_OPTIONS

gossip() { /opt/gossip/bin/gossip "$@"; }
states() { gossip get gossip:offer/states 2>/dev/null; }
shows_drain() { tr '}' '\n' | grep -F "\"$service/" | grep -qF '"state":"drained"'; }

resume() {
  gossip resume "$service" && rm -f "$marker" && return
  # The command also fails if the drain has ended, and the server is sick. Otherwise, the next start tries again.
  current=$(states) && ! echo "$current" | shows_drain && rm -f "$marker"
  return 1
}

case ${2:-} in
  stopping)
    # After a crash, MAINPID is empty. A drain would then hide the crash from the doctor and the alerts.
    [ -n "${MAINPID:-}" ] || exit 0
    states | shows_drain || echo "${INVOCATION_ID:-}" >"$marker"
    gossip drain "$service"
    ;;
  started) [ ! -e "$marker" ] || resume ;;
  # If an earlier run of the unit left the marker, this one has failed to start, which must not look like a drain.
  ended) [ ! -e "$marker" ] || [ "$(cat "$marker")" = "${INVOCATION_ID:-}" ] || resume ;;
  *)
    echo "usage: unit-hook.sh SERVICE stopping|started|ended" >&2
    exit 2
    ;;
esac
