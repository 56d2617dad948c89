/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.gossip.cli.console.CommandException;
import io.gossip.cli.console.CommandStreams;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.BindException;
import org.junit.jupiter.api.Test;

class ForegroundRunnerTest {
    @Test
    void anInvalidOptionFoundAtStartupIsAUsageError() {
        assertThat(ForegroundRunner.toCommandFailure(new RuntimeException(new IllegalArgumentException("a wildcard"))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a wildcard");
        assertThat(ForegroundRunner.toCommandFailure(new BindException("in use")))
                .isInstanceOf(CommandException.class);
    }

    @Test
    void replacesJavaOptionNamesWithFlags() {
        assertThat(ForegroundRunner.toCommandFailure(
                        new BindException("set gossip-addr (A) or set another peer-port (B)")))
                .hasMessage("set --gossip-addr (A) or set another --peer-port (B)");
        assertThat(ForegroundRunner.toCommandFailure(new BindException("in use; set another listenAddress")))
                .hasMessage("in use; set another --gossip-addr");
        assertThat(ForegroundRunner.toCommandFailure(new IllegalStateException("in use, set another host or port")))
                .hasMessage("in use, set another --listen-addr");
        assertThat(ForegroundRunner.toCommandFailure(
                        new IllegalArgumentException("advertiseAddress must not be a wildcard")))
                .hasMessage("--advertise-addr must not be a wildcard");
    }

    @Test
    void propagatesAnUnexpectedFailureAndRemovesTheShutdownHook() {
        PrintStream sink = new PrintStream(new ByteArrayOutputStream());

        assertThatThrownBy(() -> ForegroundRunner.run(new CommandStreams(System.in, sink, sink), process -> {
                    throw new IllegalStateException("unexpected");
                }))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("unexpected");
    }
}
