/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Recovers non-ASCII command-line arguments. The JVM decodes arguments with the charset of the locale, so in the
 * {@code C} locale it loses every non-ASCII byte. Linux still has the original bytes, which this class decodes as
 * UTF-8.
 */
final class Utf8ArgumentRecovery {
    private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");

    private Utf8ArgumentRecovery() {}

    /** {@return the recovered arguments, or {@code args} if they are all ASCII or cannot be recovered} */
    static String[] recover(String[] args) {
        return Arrays.stream(args).allMatch(Utf8ArgumentRecovery::isAscii) ? args : recover(args, commandLine());
    }

    /**
     * Extracts the program's arguments from the end of the process's command line.
     *
     * @param args the arguments as decoded by the JVM
     * @param commandLine all arguments of the process, each terminated by a zero byte
     * @return the recovered arguments, or {@code args} if they do not match the command line
     */
    static String[] recover(String[] args, byte[] commandLine) {
        String[] all = new String(commandLine, StandardCharsets.UTF_8).split("\0", -1);
        int from = all.length - 1 - args.length;
        if (from < 0) {
            return args;
        }
        String[] recovered = Arrays.copyOfRange(all, from, from + args.length);
        for (int i = 0; i < args.length; i++) {
            if (isAscii(args[i]) && !args[i].equals(recovered[i])) {
                return args;
            }
        }
        return recovered;
    }

    private static boolean isAscii(String text) {
        return text.chars().allMatch(c -> c < 0x80);
    }

    private static byte[] commandLine() {
        try {
            return Files.readAllBytes(COMMAND_LINE);
        } catch (IOException | SecurityException e) {
            return new byte[0];
        }
    }
}
