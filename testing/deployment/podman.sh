# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# A podman for testing/deployment/containers, whose state is in $WORK, with stand-ins for the base images of the Dockerfiles.

# Downloads what the tests need, before they lose the network.
prepare_image() {
  local tool debian=$CACHE/bookworm.tar
  for tool in podman runc iptables debootstrap curl; do
    command -v "$tool" >/dev/null || fail "$tool is not on the PATH. The header of testing/deployment/containers lists the packages."
  done
  if [[ ! -s $debian ]]; then
    unshare --mount debootstrap --variant=minbase bookworm "$WORK/debian" >/dev/null
    tar -C "$WORK/debian" --exclude=./var/{cache,lib}/apt --exclude=./usr/share/{doc,locale,man} -cf "$WORK/debian.tar" .
    mkdir -p "$CACHE"
    mv "$WORK/debian.tar" "$debian"
  fi
  cp "$debian" "$WORK/base.tar"
  prepare_jars
  ln -s "${CI_REPOSITORY:-$HOME/.m2/repository}" "$WORK/repository"
}

prepare_jars() {
  [[ ! -e $WORK/shop.jar ]] || return 0
  if [[ -z ${SHOP_JAR:-} ]]; then
    mvn -B -ntp -q -Dmaven.test.skip=true -pl gossip-cli -am package # Fills the repository for the build in the container.
    testing/platforms/outside example "$WORK/outside" launcher
  fi
  install -m 644 "${SHOP_JAR:-$WORK/outside/launcher/target/shop.jar}" "$WORK/shop.jar"
}

# With cgroup v1, a relative parent nests the containers in the caller's cgroup, whose limits therefore still apply.
cgroup() { basename "$WORK"; }

# A cgroup is busy until its processes have ended.
remove_cgroups() {
  for _ in {1..10}; do
    ! find /sys/fs/cgroup -depth -type d -path "*/$(cgroup)*" -delete 2>/dev/null || break
    sleep 1
  done
}

set_up_podman() {
  local path
  export CONTAINERS_CONF=$WORK/containers.conf CONTAINERS_STORAGE_CONF=$WORK/storage.conf TMPDIR=$WORK/tmp
  export DISABLE_HC_SYSTEMD=true # The tests run the health checks.
  mkdir "$TMPDIR"
  for path in /run /dev/shm /var/lib /var/cache; do mount -t tmpfs tmpfs "$path"; done
  # podman would replace a name server on 127.0.0.0/8 with public ones.
  ip address add 10.89.0.53/32 dev lo
  echo 'nameserver 10.89.0.53' >"$WORK/resolv.conf"
  path=$(readlink -m /etc/resolv.conf)
  [[ $path != /run/* ]] || install -D /dev/null "$path"
  mount --bind "$WORK/resolv.conf" "$path"
  printf '[storage]\ndriver="overlay"\ngraphroot="%s"\nrunroot="/run/storage"\n' "$WORK/storage" >"$CONTAINERS_STORAGE_CONF"
  cat >"$CONTAINERS_CONF" <<END
[containers]
default_ulimits=["nofile=4096:4096", "nproc=4096:4096"]
log_driver="k8s-file"
http_proxy=false
cgroups="no-conmon"
[network]
network_backend="netavark"
network_config_dir="$WORK/networks"
[engine]
runtime="runc"
cgroup_manager="cgroupfs"
events_logger="file"
pull_policy="never"
END
  podman network create test >/dev/null
  install -d -o 10001 "$WORK/credentials"
  for path in secrets token; do head -c 36 /dev/urandom | base64 | install -m 600 -o 10001 /dev/stdin "$WORK/credentials/$path"; done
  podman --version
}

home_of() { dirname "$(dirname "$(readlink -f "$(command -v "$1")")")"; } # PROGRAM

# The image "base" is a minimal Debian, and "maven" adds the JDK and the Maven of this machine.
import_base_images() {
  local stage=$WORK/stage
  podman import -q -c 'ENV PATH=/usr/sbin:/usr/bin' "$WORK/base.tar" localhost/base >/dev/null
  mkdir -p "$stage/root/.m2"
  cp -rLT "$(home_of javac)" "$stage/jdk" 2>/dev/null || [[ -d $stage/jdk/jmods ]] # Debian's JDK has dangling links.
  cp -rLT "$(home_of mvn)" "$stage/maven"
  echo '<settings><offline>true</offline></settings>' >"$stage/root/.m2/settings.xml"
  tar -C "$stage" -rf "$WORK/base.tar" ./jdk ./maven ./root/.m2
  # Maven's lock files cannot be created in a read-only repository.
  podman import -q -c 'ENV JAVA_HOME=/jdk' -c 'ENV PATH=/jdk/bin:/maven/bin:/usr/bin' \
    -c 'ENV MAVEN_OPTS=-Daether.syncContext.named.factory=rwlock-local' "$WORK/base.tar" localhost/maven >/dev/null
  rm -r "$stage" "$WORK/base.tar"
}

# The container has the restrictions, the memory and a secret as in the manifests, and the name of its cluster resolves to it.
start_container() { # NAME CLUSTER ARGUMENT...
  podman run -d --pull=never --cgroups=no-conmon --cgroup-parent="$(cgroup)" --log-opt "path=$WORK/$1.log" \
    --read-only --read-only-tmpfs=false --tmpfs /tmp:exec --cap-drop=ALL --security-opt=no-new-privileges --memory=256m --memory-swap=256m \
    -v "$WORK/credentials:/credentials:ro" -e GOSSIP_SECRET_FILE=/credentials/secrets \
    --name "$1" --network test --network-alias "$2" -e GOSSIP_CLUSTER_ID="$2" -e GOSSIP_SEED="$2:7280" "${@:3}" >/dev/null
}

remove_containers() {
  podman rm -fav -t 0 >/dev/null
  rm -f "$WORK"/*.log
}

address_of() { podman inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}' "$1"; }
