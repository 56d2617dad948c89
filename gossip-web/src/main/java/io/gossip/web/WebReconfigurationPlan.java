/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.web;

import io.gossip.config.internal.value.OptionValues;
import io.gossip.transport.Reconfiguration;
import io.gossip.transport.option.Option;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What is to become of wanted options of the web interface.
 *
 * @param options those in force afterwards
 * @param outcome what changes and what does not
 */
record WebReconfigurationPlan(GossipWebOptions options, Reconfiguration outcome) {
    private static final Set<Option<?>> TLS_FILES = Set.of(WebOptionTable.TLS_CERTIFICATE, WebOptionTable.TLS_KEY);

    static WebReconfigurationPlan of(GossipWebOptions now, GossipWebOptions wanted) {
        GossipWebOptions options = new GossipWebOptions(now);
        // Whether there is TLS at all is decided when the port is bound.
        boolean keepsTls = now.getSecurity().isTls() && wanted.getSecurity().isTls();
        Reconfiguration general = take(options.values(), wanted.values(), Option::isLive);
        Reconfiguration ofSecurity = take(
                options.getSecurity().values(),
                wanted.getSecurity().values(),
                option -> option.isLive() && (keepsTls || !TLS_FILES.contains(option)));
        String security = WebOptionTable.SECURITY.name();
        return new WebReconfigurationPlan(options, general.without(security).and(ofSecurity.under(security)));
    }

    boolean changesTokens() {
        return outcome.applied().contains("security.tokens");
    }

    private static Reconfiguration take(OptionValues now, OptionValues wanted, Predicate<Option<?>> changes) {
        List<String> applied = new ArrayList<>();
        List<String> needRestart = new ArrayList<>();
        List<Option<?>> differing = new ArrayList<>(now.differences(wanted));
        differing.sort(Comparator.comparing(Option::name));
        for (Option<?> option : differing) {
            if (changes.test(option)) {
                now.copy(option, wanted);
                applied.add(option.name());
            } else {
                needRestart.add(option.name());
            }
        }
        return new Reconfiguration(applied, needRestart);
    }
}
