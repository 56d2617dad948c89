/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.serialization;

import java.io.ObjectInputFilter;
import org.jspecify.annotations.Nullable;

/**
 * Applies this library's limits and the JVM-wide filter to one Java serialization stream. Either can reject, and the
 * limits never allow anything. Unlike {@link ObjectInputFilter#merge}, it keeps the reason for a rejection.
 *
 * <p>The JDK allocates an array before it reads the elements, so a few bytes can claim gigabytes. Arrays are therefore limited by
 * the length of the stream, and in total, because nested arrays would multiply a limit per array. References need no limit, since
 * each one takes at least a byte.
 */
final class DeserializationLimitFilter implements ObjectInputFilter {
    /** Keeps reading far from a stack overflow. All members must have the same limit, or they could not read each other's values. */
    static final int MAX_DEPTH = 64;

    /** Hash tables announce their capacity as an array, and have more slots than entries. */
    private static final int ELEMENTS_PER_BYTE = 4;

    /** For collections such as {@code Collections.nCopies}, which announce elements that are not in the stream. */
    private static final int SPARE_ELEMENTS = 1_000_000;

    private final @Nullable ObjectInputFilter jvmFilter;
    private final int streamBytes;
    private long elementsLeft;
    private @Nullable String rejection;

    DeserializationLimitFilter(@Nullable ObjectInputFilter jvmFilter, int streamBytes) {
        this.jvmFilter = jvmFilter;
        this.streamBytes = streamBytes;
        this.elementsLeft = (long) ELEMENTS_PER_BYTE * streamBytes + SPARE_ELEMENTS;
    }

    /** {@return why the stream was rejected, or null if this filter has rejected nothing} */
    @Nullable
    String rejection() {
        return rejection;
    }

    @Override
    public Status checkInput(FilterInfo info) {
        Class<?> type = info.serialClass();
        if (info.depth() > MAX_DEPTH) {
            return reject("objects are nested more than " + MAX_DEPTH + " levels deep, which no setting allows");
        }
        if (info.arrayLength() > 0) {
            elementsLeft -= info.arrayLength();
            if (elementsLeft < 0 || info.arrayLength() * primitiveElementBytes(type) > streamBytes) {
                return reject("its arrays are too long for a stream of " + streamBytes
                        + " bytes, which no setting allows; the data may be corrupt");
            }
        }
        Status status = jvmFilter == null ? Status.UNDECIDED : jvmFilter.checkInput(info);
        if (status == Status.ALLOWED || status == Status.UNDECIDED) {
            return status;
        }
        return reject(SerializationExceptionFactory.rejectedByFilter(
                type == null
                        ? "the size or depth of the data; raise its maxbytes, maxrefs or maxdepth limit"
                        : type.getTypeName() + (type.isArray() ? ", or an array of this length (maxarray)" : "")));
    }

    private Status reject(String reason) {
        rejection = reason;
        return Status.REJECTED;
    }

    private static int primitiveElementBytes(@Nullable Class<?> array) {
        if (array == long[].class || array == double[].class) {
            return Long.BYTES;
        }
        if (array == int[].class || array == float[].class) {
            return Integer.BYTES;
        }
        if (array == short[].class || array == char[].class) {
            return Short.BYTES;
        }
        return array == byte[].class || array == boolean[].class ? 1 : 0;
    }
}
