/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import io.gossip.core.engine.GossipConfig;
import io.gossip.core.event.ClusterEvent;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.TrackedMember;
import io.gossip.core.internal.text.Utf8;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.signature.SignatureRules;
import io.gossip.core.signature.TrustedSigner;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeDelta;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies the copy of one member's state, and publishes it as the verified state if its signature is valid. */
final class MemberStateSignatureVerifier {
    private static final String NOT_YET = "its latest keys are not signed yet";

    final TrackedMember member;
    /** The reason why the last verification did not accept the whole copy, or null if it did. */
    @Nullable
    String failure;
    /** The number of rounds with a failure since the last successful verification. */
    long failedRounds;
    /** Whether the copy or the trusted signers have changed since the last verification. */
    boolean isStale = true;
    /** Whether a signature was invalid in this round. */
    boolean failed;

    private final EffectBuffer effects;
    private boolean wasEvicted;
    private List<KeyMutation> withTtl = List.of(); // as last verified

    MemberStateSignatureVerifier(TrackedMember member, EffectBuffer effects) {
        this.member = member;
        this.effects = effects;
    }

    void verify(GossipConfig config, long nowNanos) {
        isStale = false;
        failure = verifyOrExplain(config, nowNanos);
    }

    private @Nullable String verifyOrExplain(GossipConfig config, long nowNanos) {
        SignatureForm form = config.signatures().form();
        VersionedValue entry = member.node.get(form.key());
        if (entry == null || entry.status() != EntryStatus.SET) {
            return withoutSignature(form);
        }
        SignatureValue value = new SignatureValue(entry.value());
        if (!value.isWellFormed()) {
            return "its signature is not 96 bytes in base64";
        }
        TrustedSigner signer = config.signatures()
                .signer(value.publicKey(), member.identity().nodeId())
                .orElse(null);
        if (signer == null) {
            return "it is signed by " + value.publicKey() + ", which is not a trusted signer for this node id";
        }
        String formerSigner = member.signer();
        if (formerSigner != null && !formerSigner.equals(signer.publicKey())) {
            return "its signer changed from " + formerSigner + " to " + signer.publicKey();
        }
        // Other systems do not always write their signature last.
        long version = form == SignatureForm.OWN ? entry.version() : member.node.maxVersion();
        int progress = Long.compareUnsigned(version, member.shown().maxVersion());
        if (progress < 0) {
            return "its signature is older than the last verified one";
        }
        if (progress > 0 || member.signer() == null || wasEvicted) {
            Optional<List<KeyMutation>> signed =
                    candidates(SignedPayloadBuilder.covered(member.node, form, version)).stream()
                            .filter(entries -> signer.signed(
                                    SignedPayloadBuilder.of(config, member.identity(), version, entries),
                                    value.signature()))
                            .findFirst();
            if (signed.isEmpty()) {
                failed = true;
                return entry.version() == member.node.maxVersion() ? "its signature does not match its keys" : NOT_YET;
            }
            List<KeyMutation> entries = new ArrayList<>(signed.get());
            entries.add(new KeyMutation(form.key(), entry.value(), entry.version(), EntryStatus.SET));
            accept(entries, version, nowNanos);
            member.acceptSigner(signer.publicKey());
        }
        return version == member.node.maxVersion() ? null : NOT_YET;
    }

    private String withoutSignature(SignatureForm wanted) {
        return Stream.of(SignatureForm.values())
                .filter(form -> form != wanted && member.node.value(form.key()).isPresent())
                .map(form -> "its signature has the form '" + form.word() + "', not '" + wanted.word() + "'")
                .findFirst()
                .orElse(member.signer() == null ? "no signature was received" : NOT_YET);
    }

    /**
     * Returns the entry lists that may have been signed. This node may have collected an expiring key that its owner
     * still had.
     */
    private List<List<KeyMutation>> candidates(List<KeyMutation> held) {
        List<KeyMutation> collected = withTtl.stream()
                .filter(entry -> member.node.get(entry.key()) == null)
                .toList();
        if (collected.isEmpty()) {
            return List.of(held);
        }
        List<KeyMutation> all = Stream.concat(held.stream(), collected.stream())
                .sorted(Comparator.comparing(KeyMutation::key, Utf8::compare))
                .toList();
        return List.of(all, held);
    }

    private void accept(List<KeyMutation> entries, long version, long nowNanos) {
        Optional<List<KeyMutation>> changes = wasEvicted ? Optional.empty() : changes(entries, version);
        show(changes.orElse(entries), changes.isEmpty(), version, nowNanos);
        withTtl = entries.stream()
                .filter(entry -> entry.status() == EntryStatus.DELETE_AFTER_TTL)
                .toList();
        failedRounds = 0;
        wasEvicted = false;
    }

    /**
     * {@return the writes that lead from the verified state to these entries, or empty if only a reset does}
     *
     * <p>Tombstones are not signed, but the absence of a key is. Only tombstones of verified keys are therefore
     * published.
     */
    private Optional<List<KeyMutation>> changes(List<KeyMutation> entries, long version) {
        NodeState verified = member.shown();
        Map<String, KeyMutation> former = new LinkedHashMap<>();
        verified.visible("").forEach(entry -> former.put(entry.key(), entry));
        List<KeyMutation> changes = new ArrayList<>();
        for (KeyMutation entry : entries) {
            KeyMutation known = former.remove(entry.key());
            boolean hasExpired = known == null
                    && entry.status() != EntryStatus.SET
                    && !isAbove(entry.version(), verified.lastGcVersion());
            if (isAbove(entry.version(), verified.maxVersion())) {
                changes.add(entry);
            } else if (!entry.equals(known) && !hasExpired) {
                return Optional.empty();
            }
        }
        for (String key : former.keySet()) {
            VersionedValue tombstone = member.node.get(key);
            if (tombstone == null
                    || !isAbove(tombstone.version(), verified.maxVersion())
                    || isAbove(tombstone.version(), version)) {
                return Optional.empty();
            }
            changes.add(new KeyMutation(key, "", tombstone.version(), EntryStatus.TOMBSTONE));
        }
        return Optional.of(changes);
    }

    /** Hides all keys if their signer is no longer trusted. The versions stay, so no older state can be replayed. */
    void rulesChanged(SignatureRules rules, long nowNanos) {
        isStale = true;
        String signer = member.signer();
        if (signer != null && rules.signer(signer, member.identity().nodeId()).isEmpty()) {
            member.revokeSigner();
            show(List.of(), true, member.shown().maxVersion(), nowNanos);
        }
    }

    /** Hides all keys. The signer and the versions stay, so the member cannot return with an older state. */
    void evicted(long nowNanos) {
        wasEvicted = true;
        withTtl = List.of();
        if (member.shown().entryCount() > 0) {
            show(List.of(), true, member.shown().maxVersion(), nowNanos);
        }
    }

    void collectExpired(long graceNanos, long nowNanos) {
        List<KeyChange> expired = member.shown().gcKeysMarkedForDeletion(graceNanos, nowNanos);
        if (!expired.isEmpty()) {
            report(false, expired);
        }
    }

    private void show(List<KeyMutation> writes, boolean reset, long version, long nowNanos) {
        List<KeyMutation> inOrder = writes.stream()
                .sorted(Comparator.comparing(KeyMutation::version, Long::compareUnsigned))
                .toList();
        NodeDelta delta = new NodeDelta(member.identity(), member.shown().lastGcVersion(), 0, inOrder, version);
        if (reset) {
            member.resetVerifiedState();
        }
        report(reset, member.shown().apply(delta, nowNanos).changes());
    }

    private void report(boolean reset, List<KeyChange> changes) {
        if (!member.isUnlisted()) {
            NodeState now = member.shown();
            effects.show(new ClusterEvent.KeysChanged(
                    member.identity(), reset, now.maxVersion(), now.lastGcVersion(), changes));
        }
    }

    private static boolean isAbove(long left, long right) {
        return Long.compareUnsigned(left, right) > 0;
    }
}
