package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.state.StoredKeys.DuplicateId;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.management.VpnSettings;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The duplicate ids of a VPN, including those of the commit being built ({@link Draft}). The commit that adds an id also
 * forgets the oldest ones that have left the window. Used only by the {@link Committer} thread.
 */
public final class DraftDuplicateIds {
    /** After the window was made smaller, each new id forgets up to this many. */
    private static final int MAX_FORGOTTEN_PER_ID = 100;

    /** A commit forgets at most this many ids more than it adds. */
    private static final int MAX_EXTRA_FORGOTTEN = 2_000;

    private final VpnState state;
    private final long timeMillis;
    private final Set<KeyDigest> accepted = new HashSet<>(0);
    private final Set<KeyDigest> prepared = new HashSet<>(0);
    private long forgottenThroughMsgId;
    private int forgotten;

    DraftDuplicateIds(VpnState state, long timeMillis) {
        this.state = state;
        this.timeMillis = timeMillis;
    }

    /** Returns whether a message with this id was accepted within the window. */
    public boolean contains(KeyDigest id, VpnSettings settings) {
        return accepted.contains(id) || state.keys().hasDuplicateId(id, windowStartMillis(settings));
    }

    /** Returns whether a prepared XA branch has a message with this id, so that its acceptance is undecided. */
    public boolean isPrepared(KeyDigest id) {
        return prepared.contains(id) || state.isPrepared(id);
    }

    void prepare(KeyDigest id) {
        prepared.add(id);
    }

    void accept(KeyDigest id, VpnSettings settings) {
        accepted.add(id);
        for (int i = 0; i < MAX_FORGOTTEN_PER_ID && forgotten < accepted.size() + MAX_EXTRA_FORGOTTEN; i++) {
            DuplicateId oldest = state.keys().duplicateIdAfter(forgottenThroughMsgId);
            long remembered = (long) state.keys().duplicateIdCount() + accepted.size() - forgotten;
            if (oldest == null
                    || (remembered <= settings.maxDuplicateIds()
                            && oldest.timeMillis() > windowStartMillis(settings))) {
                return;
            }
            forgottenThroughMsgId = oldest.msgId();
            forgotten++;
        }
    }

    private long windowStartMillis(VpnSettings settings) {
        long windowMillis = settings.duplicateIdWindow().toMillis();
        return windowMillis == 0 ? Long.MIN_VALUE : timeMillis - windowMillis;
    }

    void forEach(Consumer<Effect> action) {
        if (forgotten > 0) {
            action.accept(new Effect.DuplicateIdsForgotten(forgottenThroughMsgId));
        }
    }
}
