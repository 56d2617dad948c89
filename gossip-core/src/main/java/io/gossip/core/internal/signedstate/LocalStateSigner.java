/* SPDX-License-Identifier: Apache-2.0 */
package io.gossip.core.internal.signedstate;

import io.gossip.core.engine.Input;
import io.gossip.core.internal.effects.EffectBuffer;
import io.gossip.core.internal.membership.MemberLifecycleRegistry;
import io.gossip.core.signature.SignatureForm;
import io.gossip.core.state.EntryStatus;
import io.gossip.core.state.KeyChange;
import io.gossip.core.state.KeyMutation;
import io.gossip.core.state.NodeState;
import io.gossip.core.state.VersionedValue;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a signature as the last entry of the local state, if the node has an identity key.
 *
 * <p>Signing costs far more than writing, so writes in quick succession share a signature. None of them may be sent
 * before it, because under steady writes no copy would ever end with a signature.
 */
public final class LocalStateSigner {
    private final MemberLifecycleRegistry members;
    private final EffectBuffer effects;
    private final @Nullable KeyPair key;
    private final Consumer<KeyChange> written;
    private List<KeyMutation> withTtl = List.of(); // as last signed, the oldest first
    private long signedVersion = -1;
    private long signedAtNanos;

    /** Creates a signer. {@code written} is notified of each change that it makes. */
    public LocalStateSigner(
            MemberLifecycleRegistry members, EffectBuffer effects, @Nullable KeyPair key, Consumer<KeyChange> written) {
        this.members = members;
        this.effects = effects;
        this.key = key;
        this.written = written;
    }

    /**
     * Delays signing to batch writes, if the last signature is recent. Returns whether it did, in which case nothing
     * may be sent.
     */
    public boolean defer(long nowNanos) {
        if (key == null || signedVersion == members.self.maxVersion()) {
            return false;
        }
        Duration pause = members.config().pushPause();
        long leftNanos = signedAtNanos + pause.toNanos() - nowNanos;
        if (leftNanos > 0) {
            effects.wakeWithin(leftNanos);
        }
        return leftNanos > 0 || pause.isZero();
    }

    /** Signs the state if it has unsigned changes. */
    public void renew(long nowNanos) {
        if (key == null) {
            return;
        }
        deleteExpired(nowNanos);
        NodeState self = members.self;
        if (signedVersion == self.maxVersion()) {
            return;
        }
        SignatureForm form = members.config().signatures().form();
        long version = self.maxVersion() + 1;
        List<KeyMutation> entries = SignedPayloadBuilder.covered(self, form, version);
        byte[] text = SignedPayloadBuilder.of(members.config(), self.identity(), version, entries);
        self.set(form.key(), SignatureValue.of(key, text).text(), nowNanos)
                .or(() -> self.touch(form.key(), nowNanos))
                .ifPresent(written);
        signedVersion = version;
        signedAtNanos = nowNanos;
        withTtl = entries.stream()
                .filter(entry -> entry.status() == EntryStatus.DELETE_AFTER_TTL)
                .sorted(Comparator.comparingLong(KeyMutation::version))
                .toList();
    }

    // Each member expires keys by its own clock. Only a deletion has a version, which orders it relative to a
    // signature.
    private void deleteExpired(long nowNanos) {
        for (KeyMutation entry : withTtl) {
            VersionedValue now = members.self.get(entry.key());
            if (now != null && now.version() == entry.version()) {
                if (nowNanos - now.sinceNanos()
                        < members.config().tombstoneGrace().toNanos()) {
                    return;
                }
                members.self.delete(entry.key(), nowNanos).ifPresent(written);
            }
        }
    }

    /** {@return a wait that also covers the signature, without which no peer accepts the awaited write} */
    public Input.KnowledgeAwaited including(Input.KnowledgeAwaited awaited) {
        return key == null
                ? awaited
                : new Input.KnowledgeAwaited(awaited.id(), signedVersion, awaited.members(), awaited.timeoutNanos());
    }
}
