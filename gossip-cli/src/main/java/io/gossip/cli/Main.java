/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli;

import io.gossip.cli.client.HttpClients;
import io.gossip.cli.console.CommandStreams;
import io.gossip.cli.console.FailureMessageFormatter;
import io.gossip.cli.console.OutputWriteError;
import io.gossip.cli.log.LogConfigurator;
import picocli.CommandLine.ExitCode;

/** The entry point of the {@code gossip} program. */
public final class Main {
    private Main() {}

    /**
     * Runs one command and exits with its status: 0 for success or a graceful shutdown, 1 for a failure, 2 for a usage
     * error.
     *
     * @param args the command and its options
     */
    public static void main(String[] args) {
        // picocli would look up these converters and Groovy's closures by reflection. No option needs them.
        System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
        System.setProperty("picocli.disable.closures", "true");
        int status = run(CommandStreams.ofProcess(), Utf8ArgumentRecovery.recover(args));
        HttpClients.endAll();
        LogConfigurator.flushAndStop();
        System.exit(status);
    }

    private static int run(CommandStreams streams, String[] args) {
        try {
            return CommandTreeBuilder.execute(streams, args);
        } catch (OutputWriteError lost) {
            if (lost.isReaderClosed()) {
                return 0;
            }
            streams.printError(lost.reason());
            return ExitCode.SOFTWARE;
        } catch (LinkageError noNativeCode) {
            streams.printError(FailureMessageFormatter.reason(noNativeCode));
            return ExitCode.SOFTWARE;
        }
    }
}
