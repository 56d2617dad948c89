# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=bash
#
# Finds the archive that bin/gossip-archive writes, which is an ahead-of-time (AOT) cache of the JVM. It holds loaded and linked
# classes, so the JVM starts sooner. The JVM loads all of them at its start, which takes longer than a command that only asks a member.
# Those commands therefore have a second, small archive.
#
# An archive fits one jar and one JDK, so it cannot be shipped, and its name identifies both. It lies beside the jar, or else in the
# user's cache. The JVM executes it unchecked, so it counts only if nobody but this user and root could have written it.
#
# The launcher neither uses nor writes an archive if the JVM's options have -Xshare, a cache or archive of their own, a file of
# options, a Java agent, options for modules, ZGC or another object layout. It writes none with -XX:AOTMode=auto, for --version, --help,
# help and generate-completion, in the first process of a container, with less than 1 GiB of memory or 200 MiB of free disk space,
# if the cache is inside the installation, or for a day after a failed attempt. Its job removes archives that are older than 30 days
# from the cache.

# A truncated archive can crash the JVM, so this text is appended to a complete one. The JVM does not read it.
ARCHIVE_END='end of the archive'

# Whether a file or directory, and all directories above it, are safe from other users. A sticky directory, such as /tmp, may be
# above it, because nobody can replace another's files there. The path must be absolute, without symbolic links.
# Sets "unsafe" to the paths that are not safe.
is_protected() { # PATH
    local path=$1 paths=(/)
    unsafe=""
    [[ $path == /* && -e $path && ! -k $path ]] || return 1
    while [[ -n $path ]]; do
        paths+=("$path")
        path=${path%/*}
    done
    unsafe=$(find "${paths[@]}" -prune \( -type l -o ! -user 0 ! -user "$EUID" -o \
        \( -perm -020 -o -perm -002 \) ! -perm -1000 \) -print 2>/dev/null) && [[ -z $unsafe ]]
}

# Sets "archive_name" to gossip-PLACES-VERSIONS.aot, and "small_name" to that of the small archive. Fails if JAVA is a wrapper, which
# may choose another JDK each time.
name_archive() { # JAVA JAR
    local modules stamps places versions
    modules=$(readlink -f -- "$(command -v -- "$1")") || return 1
    modules=${modules%/bin/java}/lib/modules
    stamps=$(stat -L -c '%s %Y' "$modules" "$2" || stat -L -f '%z %m' "$modules" "$2") || return 1
    places=$(echo "$modules $2" | cksum) || return 1
    # Reproducible builds have equal times. The end of a jar lists the checksums of its entries.
    versions=$({ echo "$stamps"; tail -c 2500000 "$2"; } | cksum) || return 1
    archive_name=gossip-${places%% *}-${versions%% *}.aot
    # shellcheck disable=SC2034 # a result
    small_name=${archive_name%.aot}-commands.aot
} 2>/dev/null

cache_directory() {
    local cache=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
    [[ $cache == /* ]] && cache=$(readlink -f -- "$cache") && echo "$cache/gossip"
}

# Sets "archive" if the file can be used. To the JVM, a colon would separate two files.
accept_archive() { # FILE
    # shellcheck disable=SC2034 # the result
    [[ -r $1 && -s $1 && $1 != *:* ]] && is_protected "$1" && archive=$1
}

is_complete() { [[ -f $1 && $(tail -c ${#ARCHIVE_END} "$1") == "$ARCHIVE_END" ]]; } 2>/dev/null # FILE

# Sets "archive" to a usable file with the name.
find_archive() { # JAR NAME
    local file=${1%/*}/$2
    is_complete "$file" && accept_archive "$file" && return 0
    file=$(cache_directory)/$2 && is_complete "$file" && accept_archive "$file"
}
