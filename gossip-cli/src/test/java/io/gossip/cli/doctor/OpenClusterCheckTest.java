/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.cli.client.MemberSecretsAnnouncement;
import io.gossip.core.identity.GossipAddress;
import io.gossip.core.identity.NodeIdentity;
import io.gossip.web.internal.diagnosis.Facts.ListedMember;
import io.gossip.web.internal.diagnosis.Finding;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenClusterCheckTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # host of both | secrets of a   | secrets of b   | state of b | named
            127.0.0.1      | ''             | ''             | live       | ''
            [::1]          | A,plain=send   | ''             | live       | ''
            192.0.2.1      | ''             | ''             | live       | a, b
            [2001:db8::1]  | A,plain=send   | ''             | live       | a, b
            192.0.2.1      | A,plain=accept | A              | live       | a
            192.0.2.1      | A              | A,plain=accept | live       | b
            192.0.2.1      | A              | A,plain=accept | left       | ''
            192.0.2.1      | A              | ''             | live       | ''
            192.0.2.1      | A              | A              | live       | ''
            """)
    void namesTheLiveMembersThatAcceptPlainTrafficBeyondTheLoopback(
            String host, String own, String other, String state, String named) {
        ListedMember self = member("a", host + ":1", "live");

        Optional<Finding> finding = OpenClusterCheck.examine(
                self.identity(),
                List.of(member("b", host + ":2", state), self),
                nodeId -> MemberSecretsAnnouncement.parse(nodeId.equals("a") ? own : other));

        assertThat(finding.map(found -> found.text().replaceFirst(".*: ", "")).orElse(""))
                .isEqualTo(named);
    }

    private static ListedMember member(String name, String address, String state) {
        return new ListedMember(
                new NodeIdentity(name, 1, GossipAddress.parse(address)),
                state,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                Optional.empty());
    }
}
