/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.HttpAddress;
import org.jspecify.annotations.Nullable;

/** Checks what a call to a member was given; what is malformed is refused with code 400. */
final class ArgumentChecks {
    private ArgumentChecks() {}

    /** The protocol allows an empty key, but no one who asks for it means it. */
    static void requireKey(String key) {
        if (text("key", key).isEmpty()) {
            throw ServiceErrors.badRequest("\"key\" must not be empty");
        }
    }

    /** Programs may pass null all the same. */
    static String text(String name, @Nullable String value) {
        if (value == null) {
            throw ServiceErrors.badRequest("\"" + name + "\" must be a string, was null");
        }
        return value;
    }

    static GossipAddress target(String text) {
        GossipAddress address;
        try {
            address = GossipAddress.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw ServiceErrors.badRequest(ServiceErrors.messageOf(malformed));
        }
        if (address.isWildcard() || address.port() == 0) {
            throw ServiceErrors.badRequest("\"address\" must be one to send to, was " + address);
        }
        return address;
    }

    /** Reads what somebody asks us to tell the others; refuses what is none that can be connected to. */
    static HttpAddress httpAddress(String text) {
        return HttpAddress.parse(text)
                .orElseThrow(() -> ServiceErrors.badRequest(
                        "\"address\" must be HOST:PORT or https://HOST:PORT to connect to, was '" + text + "'"));
    }
}
