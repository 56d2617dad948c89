/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.junit.internal.disk;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** The bytes of a file, in the page cache and on the medium. Sectors are immutable, so copies share them. */
final class Content {
    /** The unit that a disk writes completely or not at all. */
    private static final int SECTOR = 512;

    private static final byte[] ZEROS = new byte[SECTOR];

    private final List<byte[]> cached = new ArrayList<>();
    private final List<byte[]> stored = new ArrayList<>();
    private final BitSet dirty = new BitSet();
    private long size;
    private long storedSize;
    private long version;

    Content copy() {
        Content copy = new Content();
        copy.cached.addAll(cached);
        copy.stored.addAll(stored);
        copy.dirty.or(dirty);
        copy.size = size;
        copy.storedSize = storedSize;
        copy.version = version;
        return copy;
    }

    long size() {
        return size;
    }

    long version() {
        return version;
    }

    long storedSize() {
        return storedSize;
    }

    int read(ByteBuffer target, long position) {
        return read(cached, size, target, position);
    }

    void readStored(ByteBuffer target, long position) {
        read(stored, storedSize, target, position);
    }

    private static int read(List<byte[]> sectors, long size, ByteBuffer target, long position) {
        long next = position;
        while (target.hasRemaining() && next < size) {
            int count = (int) Math.min(size - next, Math.min(target.remaining(), SECTOR - offset(next)));
            target.put(get(sectors, index(next)), offset(next), count);
            next += count;
        }
        return (int) (next - position);
    }

    void write(byte[] bytes, long position) {
        for (int done = 0; done < bytes.length; ) {
            long next = position + done;
            int count = Math.min(bytes.length - done, SECTOR - offset(next));
            byte[] sector = get(cached, index(next)).clone();
            System.arraycopy(bytes, done, sector, offset(next), count);
            set(cached, index(next), sector);
            dirty.set(index(next));
            size = Math.max(size, next + count);
            done += count;
        }
        version++;
    }

    void truncate(long newSize) {
        if (newSize < size) {
            dirty.set(index(newSize), index(size) + 1);
            cut(cached, newSize);
            size = newSize;
            version++;
        }
    }

    void force() {
        writeBack(() -> true);
        storedSize = size;
    }

    /** As in Linux, the pages stay readable but count as clean, so the next flush succeeds without them. */
    void failToForce() {
        dirty.clear();
    }

    void losePower(SplittableRandom random) {
        switch (random.nextInt(4)) {
            case 0 -> { // in order, up to any byte
                writeBack(() -> true);
                storedSize = random.nextBoolean() ? size : random.nextLong(Math.min(size, storedSize), size + 1);
            }
            case 1 -> { // in any order
                writeBack(random::nextBoolean);
                storedSize = random.nextInt(4) == 0 ? storedSize : size;
            }
            default -> dirty.clear();
        }
        cut(stored, storedSize);
        cached.clear();
        cached.addAll(stored);
        size = storedSize;
    }

    void corrupt(long position) {
        if (position < size) {
            for (List<byte[]> sectors : position < storedSize ? List.of(cached, stored) : List.of(cached)) {
                byte[] sector = get(sectors, index(position)).clone();
                sector[offset(position)]++;
                set(sectors, index(position), sector);
            }
        }
    }

    private void writeBack(BooleanSupplier isWritten) {
        for (int index = dirty.nextSetBit(0); index >= 0; index = dirty.nextSetBit(index + 1)) {
            if (isWritten.getAsBoolean()) {
                set(stored, index, get(cached, index));
            }
        }
        dirty.clear();
    }

    private static void cut(List<byte[]> sectors, long length) {
        int last = index(length);
        set(sectors, last, Arrays.copyOf(Arrays.copyOf(get(sectors, last), offset(length)), SECTOR));
        sectors.subList(last + 1, sectors.size()).clear();
    }

    private static byte[] get(List<byte[]> sectors, int index) {
        return index < sectors.size() ? sectors.get(index) : ZEROS;
    }

    private static void set(List<byte[]> sectors, int index, byte[] sector) {
        while (sectors.size() <= index) {
            sectors.add(ZEROS);
        }
        sectors.set(index, sector);
    }

    private static int index(long position) {
        return Math.toIntExact(position / SECTOR);
    }

    private static int offset(long position) {
        return (int) (position % SECTOR);
    }
}
