/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.config.internal.file;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * Reads small files, such as settings and tokens. Only regular files are accepted: a pipe blocks, can be read only once
 * and cannot be watched, and a device may never end.
 */
public final class SmallFileReader {
    /** The maximum file size in bytes. */
    public static final int MAX_BYTES = 1 << 20;

    private SmallFileReader() {}

    /**
     * Reads a file. Blocks.
     *
     * @param file the file; symbolic links are followed
     * @return its content, at most {@link #MAX_BYTES} long
     * @throws IOException if the file cannot be read, is not a regular file or is too large; the caller has to add the
     *     file name
     */
    public static byte[] bytes(Path file) throws IOException {
        require(file);
        return bytesOfPipe(file);
    }

    /** Like {@link #bytes}, for a caller that reads only once, and so can accept a pipe. */
    public static byte[] bytesOfPipe(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IOException("it is larger than 1 MiB; check that it is the right file");
            }
            return bytes;
        }
    }

    /**
     * Reads a text file in UTF-8, or in the encoding of its byte order mark. Blocks.
     *
     * @param file the file; symbolic links are followed
     * @return its content without the byte order mark
     * @throws CharacterCodingException if the content is not valid in that encoding
     * @throws IOException as for {@link #bytes(Path)}
     */
    public static String text(Path file) throws IOException {
        return text(bytes(file));
    }

    /** Decodes the content of a file, as {@link #text(Path)} does. */
    public static String text(byte[] content) throws IOException {
        InputStream in = new ByteArrayInputStream(content);
        CharsetDecoder decoder = BomAwareTextDecoder.charset(in).newDecoder();
        try {
            return decoder.decode(ByteBuffer.wrap(in.readAllBytes())).toString();
        } catch (CharacterCodingException malformed) {
            throw new InvalidEncodingException();
        }
    }

    private static final class InvalidEncodingException extends CharacterCodingException {
        private static final long serialVersionUID = 1L;

        @Override
        public String getMessage() {
            return "it is not valid UTF-8 text; check that it is the right file, and save it as UTF-8";
        }
    }

    private static void require(Path file) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
        if (attributes.isDirectory()) {
            throw new IOException("it is a directory, not a file; specify the file itself");
        }
        if (!attributes.isRegularFile()) {
            throw new IOException("it is a pipe, a socket or a device, not a regular file; save the content in a file");
        }
    }
}
