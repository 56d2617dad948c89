# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# The part "image" of testing/deployment/containers.

build_with() { # NAME ARGUMENT...
  podman build --pull-never --layers=false --format=docker --network=host --cgroup-parent="$(cgroup)" -t "$@" >"$WORK/build.log" 2>&1 ||
    fail "the image $1 does not build"
  rm "$WORK/build.log"
}

build_image() {
  echo "the image builds from a checkout with umask 027"
  copy_sources "$WORK/source"
  chmod -R g-w,o= "$WORK/source"
  build_with gossip --build-arg BUILD_IMAGE=localhost/maven --build-arg BASE_IMAGE=localhost/base \
    -v "$(realpath "$WORK/repository"):/root/.m2/repository:ro" "$WORK/source"
}

build_shop_image() {
  echo "the shop's image builds from a jar that only its owner can read"
  install -D -m 600 "$WORK/shop.jar" "$WORK/source/examples/launcher/target/shop.jar"
  build_with shop --from localhost/maven -f "$WORK/source/deploy/shop/Dockerfile" "$WORK/source/examples/launcher"
}

has_state() { # MEMBER STATE
  [[ $(curl -fs -m 30 -H "Authorization: Bearer $(<"$WORK/credentials/token")" "$(address_of a):8080/api/v1/members/$1") == *"\"state\":\"$2\""* ]]
}

start_member() { # NAME OPTION...
  start_container "$1" members -e GOSSIP_NODE_ID="$1" -e GOSSIP_LISTEN_ADDR=0.0.0.0:8080 -e GOSSIP_READ_TOKEN_FILE=/credentials/token "${@:2}" gossip
}

test_members() {
  local name
  echo "members join, leave and crash"
  for name in a b c; do
    start_member "$name"
    eventually "$name is not healthy" silently podman healthcheck run "$name"
    eventually "$name did not join" has_state "$name" live
  done
  podman stop -t 60 b >/dev/null
  [[ $(podman wait b) == 0 ]] || fail "SIGTERM does not end a member with status 0"
  eventually "SIGTERM is not a leave" has_state b left
  podman kill c >/dev/null
  eventually "SIGKILL is not detected" has_state c dead
}

# Files in /tmp count as the container's memory, so they stand in for a member that grows.
test_commands() {
  local output runs=0
  echo "a command beside the member works, or refuses to start when memory is short"
  while output=$(podman exec a gossip keys --url http://127.0.0.1:8080 --token-file /credentials/token 2>&1); do
    ((++runs < 20)) || fail "the container's memory is not limited"
    podman exec a sh -c 'head -c 12M /dev/zero >>/tmp/ballast'
  done
  [[ $runs != 0 && $output == *'MiB left'* ]] || fail "after $runs runs, the command failed with: $output"
  has_state a live || fail "the command ended the member"
}

test_slow_start() {
  echo "a member that gets only the CPU of its request starts before the startup probe gives up"
  local start=$SECONDS manifest=deploy/kubernetes/base/members.yaml
  start_member a --cpu-period 100000 --cpu-quota "$(sed -n 's/^ *cpu: \([0-9]*\)m$/\100/p' "$manifest")"
  timeout_seconds=$(awk '/failureThreshold/ {print $2; exit}' "$manifest") eventually "the member did not start" has_state a live
  echo "  it took $((SECONDS - start)) s"
}

start_shop() { # NUMBER VOLUME
  install -d -o 10001 "$WORK/volume-$2"
  start_container "shop-$1" shop -e GOSSIP_EXPECTED_MEMBERS=3 -e GOSSIP_CONSISTENT_DATA_DIR=/data -v "$WORK/volume-$2:/data" \
    -e JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1 localhost/shop
}

orders() { sed -n "s/.*$1 order \([0-9]*\).*/\1/p" "${@:2}" | sort -n; } # VERB LOG...

has_orders() { (($(orders placed "$@" | wc -l) >= 5)); } # LOG...

test_launcher_example() {
  local i last next
  echo "the launcher example survives a rolling replacement with new volumes"
  for i in 1 2 3; do start_shop "$i" "$i"; done
  eventually "no orders were placed" has_orders "$WORK"/shop-{1..3}.log
  for i in 4 5 6; do
    start_shop "$i" "$i"
    await "shop-$i" 'Succeeded in deploying'
    podman stop -t 80 "shop-$((i - 3))" >/dev/null
  done
  eventually "the singleton did not move" has_orders "$WORK"/shop-{4..6}.log
  ! grep 'an order failed' "$WORK"/shop-*.log || fail "an order failed"

  echo "its counter survives the kill of all containers, whose successors have new names and addresses"
  podman kill shop-{4..6} >/dev/null
  podman wait shop-{4..6} >/dev/null
  for i in 7 8 9; do start_shop "$i" "$((i - 3))"; done
  eventually "the group did not resume" has_orders "$WORK"/shop-{7..9}.log
  last=$(orders shipped "$WORK"/shop-{1..6}.log | tail -n 1)
  next=$(orders shipped "$WORK"/shop-{7..9}.log | sed -n 1p)
  ((last >= 5 && next > last)) || fail "the counter went from $last to $next"
  [[ -z $(orders shipped "$WORK"/shop-*.log | uniq -d) ]] || fail "an order number was used twice"
  echo "  order $next followed order $last"
}

test_image() {
  set_up_podman
  import_base_images
  build_image
  test_members
  test_commands
  remove_containers
  test_slow_start
  remove_containers
  build_shop_image
  test_launcher_example
  remove_containers
}
