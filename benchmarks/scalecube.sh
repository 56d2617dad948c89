# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Provides ScaleCube to the benchmarks that compare with it, and compiles their programs.

readonly SCALECUBE_VERSION=2.7.10 CLASSES=${PROGRAM_CLASS_PATH:-gossip-cli/target/gossip.jar}
readonly LIBRARIES=$PWD/benchmarks/target/scalecube-$SCALECUBE_VERSION

# ScaleCube runs on the Netty of Vert.x.
build() {
    [[ -n ${PROGRAM_CLASS_PATH:-} ]] || JAVA_OPTS=-XX:AOTMode=auto ./gossip --version
    [[ ! -e $LIBRARIES/complete ]] || return 0
    mvn -B -q -ntp -Dstyle.color=never -f benchmarks/footprint-programs/pom.xml -Dscalecube.version="$SCALECUBE_VERSION" \
        dependency:copy-dependencies -DexcludeGroupIds=io.netty -DoutputDirectory="$LIBRARIES" </dev/null || fail "Maven could not fetch ScaleCube"
    touch "$LIBRARIES/complete"
}

compile() { # CLASS DIRECTORY
    javac -J-XX:TieredStopAtLevel=1 -proc:none -cp "$CLASSES:$LIBRARIES/*" -d "$2" "benchmarks/footprint-programs/$1.java"
}
