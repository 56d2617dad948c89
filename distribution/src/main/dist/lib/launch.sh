# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Becomes java with the program in it. Read by bin/gossip of the tarball, and by ./gossip and benchmarks/bench of a source tree.
#
#   JAVA_HOME   the java to use, otherwise the one on the PATH
#   JAVA_OPTS   options for the JVM, separated by blanks
#   GOSSIP_LOG  error, warn, info, debug or trace; also LOGGER=LEVEL and json, separated by commas

fail() {
    printf 'gossip: %s\n' "$1" >&2
    exit 1
}

# Where a standard stream is closed, the JVM would take the next file that it opens for it.
open_streams() {
    [[ -e /dev/fd/0 ]] || exec </dev/null
    [[ -e /dev/fd/1 ]] || exec >/dev/null
    [[ -e /dev/fd/2 ]] || exec 2>/dev/null
}

# Sets "java".
find_java() {
    java=java
    if [[ -n ${JAVA_HOME:-} ]]; then
        java=$JAVA_HOME/bin/java
    fi
    command -v -- "$java" >/dev/null || fail "no java to run: install Java 17 or later, or set JAVA_HOME"
}

# Sets "jvm_options", and the environment. Ours stand in front, so that JAVA_OPTS counts.
choose_jvm_options() { # COMMAND
    local given all=" ${JAVA_OPTS:-} ${JDK_JAVA_OPTIONS:-} ${JAVA_TOOL_OPTIONS:-} ${_JAVA_OPTIONS:-}"
    read -r -a given <<<"${JAVA_OPTS:-}" || true

    # A large machine gives a JVM a large heap to begin with, and all of it is used before anything is collected.
    jvm_options=(-XX:InitialRAMPercentage=0.2)
    if [[ ! $all =~ -XX:\+Use[A-Za-z0-9]*GC([[:space:]]|$) ]]; then
        # A member is small and mostly idle: the collector with the fewest threads and the smallest footprint will do.
        jvm_options+=(-XX:+UseSerialGC)
    fi
    # A small heap stays close to what it holds, one that outgrows that grows in large steps; unless somebody has views on
    # collector or heap beyond its limit, or may have them in a file. A simulation grows all the time.
    local views='@|-Xm[sn]|-XX:[^ ]*(GC|New|Initial|MinHeap|HeapFree|OptionsFile|Flags=)'
    if [[ $1 != simulate && ! $all =~ $views ]]; then
        jvm_options+=(-XX:InitialRAMPercentage=0 -XX:NewSize=6m -XX:NewRatio=4 -Xlog:gc+ergo=off)
        jvm_options+=(-XX:MinHeapFreeRatio=10 -XX:MinHeapDeltaBytes=32m -XX:MarkSweepDeadRatio=0)
        # The first compiler's code is soon replaced, and its memory is never given back.
        jvm_options+=(-XX:C1MaxInlineSize=10)
        # Spares a start several full collections; a limit might be below it.
        [[ $all =~ -Xmx|MaxHeapSize|MaxRAM ]] || jvm_options+=(-Xms24m)
    fi
    # Without memory a member would hang, and nobody would start it again.
    [[ ! $1 =~ ^(node|-.*)?$ || $all == *ExitOnOutOfMemoryError* ]] || jvm_options+=(-XX:+ExitOnOutOfMemoryError)
    jvm_options+=(${given[@]+"${given[@]}"})

    # The JVM's compiler works in pieces of 32 kB, tens of MB of them. glibc gives them back only if each was mapped by itself.
    export MALLOC_MMAP_THRESHOLD_=${MALLOC_MMAP_THRESHOLD_:-30000}
}

launch() { # JAR ARCHIVE ARGUMENT...
    local jar=$1 archive=$2 jvm_options launcher=()
    shift 2
    choose_jvm_options "${1:-}"

    # The JVM itself refuses an archive of another JVM or of another jar, and need not say so.
    if [[ $archive -nt $jar && " ${JAVA_OPTS:-}" != *SharedArchiveFile* ]]; then
        jvm_options=("-XX:SharedArchiveFile=$archive" '-Xlog:cds*=off' "${jvm_options[@]}")
    fi

    # The JVM reads arguments and file names in the character set of the locale.
    if [[ $(locale charmap 2>/dev/null) != UTF-8 ]]; then
        export LC_ALL=C.UTF-8
    fi

    # A shell lets its background jobs ignore SIGINT, and the JVM would go on ignoring it.
    if env --default-signal=INT true 2>/dev/null; then
        launcher=(env --default-signal=INT)
    fi

    exec ${launcher[@]+"${launcher[@]}"} "$java" ${jvm_options[@]+"${jvm_options[@]}"} -jar "$jar" "$@"
}
