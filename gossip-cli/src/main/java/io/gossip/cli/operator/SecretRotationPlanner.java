/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.cli.operator;

import io.gossip.cli.client.MemberSecretsAnnouncement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Determines which secret rotation steps disconnect no member, based on the secrets that live members announce. */
final class SecretRotationPlanner {
    private static final String SEND = "send";
    private static final String REFUSE = "refuse";
    private static final int MAX_NAMES = 3;

    private SecretRotationPlanner() {}

    /**
     * The secrets of one member.
     *
     * @param name its node id
     * @param secrets the names of its secrets, first the one that encrypts; empty if it has none
     * @param plain its policy for unencrypted datagrams: {@code refuse}, {@code accept} or {@code send}
     */
    record MemberSecrets(String name, List<String> secrets, String plain) {
        /** Parses the value of the member's {@code gossip:secrets} key, which is empty if the key is absent. */
        static MemberSecrets of(String name, String announcement) {
            MemberSecretsAnnouncement announced = MemberSecretsAnnouncement.parse(announcement);
            return new MemberSecrets(name, announced.names(), announced.plain());
        }

        List<String> encrypting() {
            return secrets.stream().limit(1).toList();
        }

        List<String> others() {
            return secrets.stream().skip(1).toList();
        }
    }

    /**
     * A change to roll out to all members, one at a time.
     *
     * @param why the reason that the step is safe or unsafe
     */
    record Step(String action, boolean isSafe, String why) {}

    /** {@return the possible next steps; empty if no member has a secret} */
    static List<Step> next(List<MemberSecrets> holders) {
        Set<String> secrets = new LinkedHashSet<>();
        holders.forEach(holder -> secrets.addAll(holder.encrypting()));
        holders.forEach(holder -> secrets.addAll(holder.secrets()));
        List<Step> steps = new ArrayList<>();
        for (String secret : secrets) {
            Predicate<MemberSecrets> encrypts = holder -> holder.encrypting().contains(secret);
            // All names, because the operator has to visit each of these members.
            List<String> lacking = holders.stream()
                    .filter(holder -> !holder.secrets().contains(secret))
                    .map(MemberSecrets::name)
                    .toList();
            if (!lacking.isEmpty()) {
                steps.add(new Step("add " + secret, true, "missing on: " + String.join(", ", lacking)));
            }
            if (!holders.stream().allMatch(encrypts)) {
                steps.add(step(
                        "put " + secret + " first",
                        names(holders, holder -> !holder.secrets().contains(secret)),
                        "missing on",
                        "all members have it"));
            }
            if (secrets.size() > 1) {
                steps.add(step(
                        "remove " + secret,
                        names(holders, encrypts),
                        "used for encryption by",
                        "no member encrypts with it"));
            }
        }
        if (!secrets.isEmpty()) {
            addPlain(holders, steps);
        }
        return steps;
    }

    /** {@return the steps, all marked unsafe if the state of any live member is unknown} */
    static List<Step> markUnsafeIfUnknown(List<Step> steps, List<MemberSecrets> unknown) {
        String why = "state not verified or not yet received: " + names(unknown, holder -> true);
        return unknown.isEmpty()
                ? steps
                : steps.stream()
                        .map(step -> step.isSafe() ? new Step(step.action(), false, why) : step)
                        .toList();
    }

    private static void addPlain(List<MemberSecrets> holders, List<Step> steps) {
        String senders = names(holders, holder -> holder.plain().equals(SEND));
        if (holders.stream().allMatch(holder -> holder.plain().equals(REFUSE))) {
            steps.add(new Step("plain: accept", true, "disconnects no member, but admits unauthenticated senders"));
        }
        if (!senders.isEmpty()) {
            Set<String> encrypting = new LinkedHashSet<>();
            holders.forEach(holder -> encrypting.addAll(holder.encrypting()));
            steps.add(step(
                    "plain: accept",
                    names(holders, holder -> !holder.secrets().containsAll(encrypting)),
                    "an encryption secret is missing on",
                    "all members have every encryption secret"));
            steps.add(step(
                    "no secret-file",
                    names(holders, holder -> !holder.plain().equals(SEND)),
                    "still encrypting",
                    "all members send plain datagrams; keep plain: send, or they do not start beyond the loopback"));
        }
        if (holders.stream().anyMatch(holder -> !holder.plain().equals(REFUSE))) {
            steps.add(step("plain: refuse", senders, "sending plain datagrams", "no member sends plain datagrams"));
        }
        if (holders.stream().anyMatch(holder -> !holder.plain().equals(SEND))) {
            steps.add(step(
                    "plain: send",
                    names(holders, holder -> holder.plain().equals(REFUSE)),
                    "rejecting plain datagrams",
                    "all members accept plain datagrams"));
        }
    }

    private static Step step(String action, String blockingMembers, String unsafeReason, String safeReason) {
        return new Step(
                action,
                blockingMembers.isEmpty(),
                blockingMembers.isEmpty() ? safeReason : unsafeReason + ": " + blockingMembers);
    }

    private static String names(List<MemberSecrets> holders, Predicate<MemberSecrets> which) {
        List<String> names =
                holders.stream().filter(which).map(MemberSecrets::name).toList();
        return String.join(", ", names.subList(0, Math.min(MAX_NAMES, names.size())))
                + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
    }
}
