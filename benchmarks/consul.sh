# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Provides Consul to the benchmarks that compare with it.

readonly CONSUL_VERSION=1.7.3
export CHECKPOINT_DISABLE=1 # no update checks

# Installs Consul unless CONSUL names the program, and sets "consul" to its name and version.
find_consul() {
    local prefix=$PWD/benchmarks/target/consul-$CONSUL_VERSION
    if [[ -z ${CONSUL:-} ]]; then
        export CONSUL=$prefix/bin/consul
        [[ -x $CONSUL ]] || micromamba create -y -q -p "$prefix" --override-channels -c conda-forge "consul=$CONSUL_VERSION" >&2 ||
            fail "micromamba could not install Consul. Install it yourself, and set CONSUL to the program."
    fi
    # shellcheck disable=SC2034 # the result
    consul="Consul $("$CONSUL" version | sed -n 's/^Consul v//p')"
}
