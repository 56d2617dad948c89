# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Functions for the scripts that run Maven. Source it from the root of the tree.

# Holds nothing that depends on the Java sources of this tree. It can be deleted between runs.
# shellcheck disable=SC2034 # used by the scripts
readonly CACHE=${XDG_CACHE_HOME:-$HOME/.cache}/gossip-ci

# The installers of Rust and Go put them where a login shell finds them and a CI shell may not.
export PATH=$PATH:$HOME/.cargo/bin:/usr/local/go/bin

# In a virtual machine, huge pages shorten a compilation. The profile ci-jvm passes the option to the
# tests. A JVM warns if the kernel has none.
if grep -qsE '\[(always|madvise)]' /sys/kernel/mm/transparent_hugepage/enabled; then
  export CI_JVM_OPTION=-XX:+UseTransparentHugePages
fi

# For a JVM that mostly waits, or computes for up to a minute or two: the optimizing JIT compiler would cost more than it saves.
readonly SHORT_JVM=(-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=128m)

# For longer computations. Simulations and linters spread their time over thousands of methods, and with less inlining and fewer loop
# optimizations, the optimizing compiler gets through them much sooner.
# shellcheck disable=SC2034 # used by the scripts
readonly LONG_JVM=(-XX:+UseSerialGC -Xmn256m -XX:MetaspaceSize=256m -XX:TieredStopAtLevel=4 -XX:TypeProfileLevel=0
  -XX:FreqInlineSize=50 -XX:InlineSmallCode=500 -XX:MaxInlineLevel=6 -XX:LoopOptsCount=5 -XX:LoopUnrollLimit=0)

# Prints the files that a commit of this tree would have, separated by NUL.
source_files() {
  local file
  git ls-files -z --cached --others --exclude-standard | while IFS= read -rd '' file; do
    [[ ! -e $file ]] || printf '%s\0' "$file"
  done
}

copy_sources() { # DIRECTORY
  mkdir -p "$1"
  source_files | tar -cf - --null -T - | tar -xpf - -C "$1"
}

# Runs goals on modules that are built up to a phase. In a step of .ci/run they already are, and other steps are reading their
# files, so nothing is built there, and Surefire gets the JVM options in TEST_JVM, or else SHORT_JVM.
maven_after() { # PHASE MODULES ARGUMENT...
  local options=(-am "$1")
  [[ -z ${CI_STEP:-} ]] || options=(-T1 "-DtempDir=surefire-$CI_STEP" "-Dgossip.unit.jvmOptions=${TEST_JVM:-${SHORT_JVM[*]}}")
  mvn -B -ntp -Dstyle.color=never -pl "$2" "${options[@]}" "${@:3}"
}

# Also fails if one of the tests did not run, because a test that was renamed would otherwise pass.
run_selected_tests() { # MODULE CLASS[#METHOD],... MAVEN_OPTION...
  local test reports=$1/target/surefire-reports
  for test in ${2//,/ }; do
    rm -f "$reports"/TEST-*."${test%#*}".xml
  done
  maven_after test-compile "$1" surefire:test "-Dtest=$2" -Dsurefire.failIfNoSpecifiedTests=false "${@:3}" || return
  for test in ${2//,/ }; do
    grep -qs "<testcase .*${test#*#}" "$reports"/TEST-*."${test%#*}".xml || { echo "$test did not run" >&2; return 1; }
  done
}
