#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Replaces the outdated pods of a StatefulSet one at a time, each only when all pods are available.
#
#   sh roll-out.sh [STATEFUL_SET]    by default shop, in the current namespace
#
# From 1.37 on, Kubernetes deletes every outdated pod that is unready, unless its ordinal is below the partition. So this script lowers
# the partition by one pod at a time, and raises it again when it ends. It waits without a time limit. You can interrupt it, and run it again.
set -eu
name=${1:-shop}

get() { kubectl get "$1" --ignore-not-found -o "jsonpath=$2"; } # RESOURCE TEMPLATE

partition() { kubectl patch "statefulset/$name" -p "{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":$1}}}}" >/dev/null; }

await() { # RESOURCE TEMPLATE VALUE
  until [ "$(get "$1" "$2")" = "$3" ]; do
    sleep 2
    latest=$(get "statefulset/$name" '{.status.updateRevision}') || continue
    [ "$latest" = "$revision" ] || { echo "statefulset/$name has changed again. Run this script once more." >&2 && exit 1; }
  done
}

await_all() {
  echo "waiting until all $replicas pods are available"
  await "statefulset/$name" '{.status.availableReplicas}' "$replicas"
  # A pod that stops still counts as available.
  for pod in $(seq 0 1 $((replicas - 1))); do
    await "pod/$name-$pod" '{.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status}' True
  done
}

generation=$(kubectl get "statefulset/$name" -o 'jsonpath={.metadata.generation}')
kubectl wait "statefulset/$name" --for "jsonpath={.status.observedGeneration}=$generation" --timeout 5m >/dev/null
replicas=$(get "statefulset/$name" '{.spec.replicas}')
revision=$(get "statefulset/$name" '{.status.updateRevision}')
trap 'partition 1000' EXIT
trap 'exit 1' HUP INT TERM

ordinal=$replicas
while [ "$ordinal" -gt 0 ]; do
  ordinal=$((ordinal - 1))
  await_all
  echo "updating $name-$ordinal"
  partition "$ordinal"
  await "pod/$name-$ordinal" '{.metadata.labels.controller-revision-hash}' "$revision"
done
await_all
echo "all pods are up to date"
