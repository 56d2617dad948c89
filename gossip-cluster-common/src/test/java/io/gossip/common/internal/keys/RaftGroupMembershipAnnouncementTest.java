/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.common.internal.keys;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RaftGroupMembershipAnnouncementTest {
    @Test
    void readsWhatItWrote() {
        RaftGroupMembershipAnnouncement leader =
                new RaftGroupMembershipAnnouncement(65_535, "0-abc" + RaftGroupMembershipAnnouncement.LEADER);

        assertThat(RaftGroupMembershipAnnouncement.read(leader.write())).contains(leader);
        assertThat(leader.group()).isEqualTo("0-abc");
        assertThat(leader.votes()).isTrue();
        assertThat(leader.leads()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7280", "0 0-abc", "65536 0-abc", "99999 ", "7280 0-ABC", "7280 0-abc voter leader"})
    void rejectsAMalformedValue(String value) {
        assertThat(RaftGroupMembershipAnnouncement.read(value)).isEmpty();
    }
}
