/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.wire;

/**
 * The reasons why a datagram is rejected. The names are stable, because scripts depend on them. A later release may add
 * constants.
 */
public enum DecodeError {
    /** The datagram has fewer than four bytes. */
    SHORT_HEADER,
    /** The first two bytes are not the magic number. */
    BAD_MAGIC,
    /** The protocol version is above 2. */
    BAD_VERSION,
    /** The message type is above 3. */
    BAD_TYPE,
    /** The data ends inside a field, a block or a stream. */
    TRUNCATED,
    /** A string is not well-formed UTF-8. */
    BAD_UTF8,
    /** An address family is neither 4 nor 6. */
    BAD_ADDRESS_FAMILY,
    /** A block type is unknown. */
    BAD_BLOCK_TYPE,
    /** A zstd block is invalid, or expands to more than 65,535 bytes. */
    BAD_ZSTD,
    /** The tag of a delta operation is above 2. */
    BAD_OP,
    /** The status of an entry is above 2. */
    BAD_STATUS,
    /** A key-value or set-max-version operation precedes the first node operation. */
    OP_BEFORE_NODE,
    /** An identity occurs twice in one delta. */
    DUPLICATE_NODE,
    /** The version of a key-value is not above the earlier versions of its node delta. */
    VERSION_NOT_INCREASING,
    /** A max version is below the earlier versions of its node delta. */
    MAX_VERSION_DECREASES,
    /** There are bytes after the end of the message. */
    TRAILING_BYTES,
    /** The decompressed content of a stream exceeds the configured limit. */
    STREAM_TOO_LARGE,
    /** A V2 digest has an invalid kind, number or bucket. */
    BAD_DIGEST,
    /** A DEFLATE block is invalid, or expands to more than 65,535 bytes. */
    BAD_DEFLATE,
    /** The datagram has a zstd block, and this JVM cannot load the library that reads it. */
    ZSTD_UNAVAILABLE
}
