/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.eventbus.internal.service;

import io.gossip.core.identity.GossipAddress;
import io.gossip.eventbus.HttpAddress;
import org.jspecify.annotations.Nullable;

/** Validates the arguments of service calls, and rejects invalid ones with code 400. */
final class ServiceArgumentChecks {
    private ServiceArgumentChecks() {}

    /** Rejects an empty key. The protocol allows it, but in a request it is almost certainly a mistake. */
    static void requireKey(String key) {
        if (text("key", key).isEmpty()) {
            throw ReplyExceptionFactory.badRequest("\"key\" must not be empty");
        }
    }

    /** Rejects null, which callers without null checking can still pass. */
    static String text(String name, @Nullable String value) {
        if (value == null) {
            throw ReplyExceptionFactory.badRequest("\"" + name + "\" must be a string, was null");
        }
        return value;
    }

    static GossipAddress target(String text) {
        GossipAddress address;
        try {
            address = GossipAddress.parse(text);
        } catch (IllegalArgumentException malformed) {
            throw ReplyExceptionFactory.badRequest(ReplyExceptionFactory.messageOf(malformed));
        }
        if (address.isWildcard() || address.port() == 0) {
            throw ReplyExceptionFactory.badRequest(
                    "\"address\" must not be a wildcard address or have port 0, was " + address);
        }
        return address;
    }

    /** Parses an HTTP address to advertise, and rejects one that others cannot connect to. */
    static HttpAddress httpAddress(String text) {
        return HttpAddress.parse(text)
                .orElseThrow(() -> ReplyExceptionFactory.badRequest(
                        "\"address\" must be HOST:PORT or https://HOST:PORT, without a wildcard address or port 0, was '"
                                + text + "'"));
    }
}
