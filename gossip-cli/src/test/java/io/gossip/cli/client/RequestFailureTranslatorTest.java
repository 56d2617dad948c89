/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.console.CommandException;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

final class RequestFailureTranslatorTest {
    private final RequestFailureTranslator errors =
            new RequestFailureTranslator(NodeUrl.parse("member:7280"), Duration.ofSeconds(1));

    @Test
    void keepsAdviceApartFromTheProblem() {
        List<CommandException> failures = List.of(
                errors.of(new HttpTimeoutException("late")),
                errors.of(new ConnectException()),
                errors.of(new UnknownHostException()),
                errors.of(new EOFException()),
                errors.of(new IOException("reset")),
                errors.of(new SSLException("not an SSL/TLS record")),
                errors.of(new SSLException("PKIX")),
                errors.of(new SSLException("wrong name")),
                errors.httpError(401, Optional.empty(), true),
                errors.httpError(401, Optional.empty(), false),
                errors.httpError(503, Optional.empty(), false),
                errors.httpError(404, Optional.empty(), false),
                errors.notANode());

        assertThat(failures).allSatisfy(failure -> {
            assertThat(failure.problem()).contains("member").doesNotContain("--", ". ");
            assertThat(failure)
                    .hasMessage(failure.problem() + ". " + failure.advice().orElseThrow());
            assertThat(failure.lines()).containsExactly(failure.getMessage());
        });
    }

    @Test
    void mentionsThePortsOfCopiesOnlyForTheDefaultUrl() {
        RequestFailureTranslator byDefault =
                new RequestFailureTranslator(NodeUrl.parse(ConnectionOptions.DEFAULT_URL), Duration.ofSeconds(1));

        assertThat(byDefault.of(new ConnectException())).hasMessageContainingAll("copies", "10001");
        assertThat(errors.of(new ConnectException())).hasMessageNotContaining("copies");
    }

    @Test
    void keepsEverySentenceOfAReason() {
        assertThat(errors.of(new IOException("Closed. Reset by peer")).problem())
                .isEqualTo("the connection to http://member:7280 failed: Closed. Reset by peer");
    }

    @Test
    void addsNoAdviceToTheDetailOfAResponse() {
        for (int status : new int[] {404, 503}) {
            CommandException failure = errors.httpError(status, Optional.of("No such member. It left"), false);

            assertThat(failure.problem()).endsWith(": No such member. It left").isEqualTo(failure.getMessage());
            assertThat(failure.advice()).isEmpty();
        }
    }
}
