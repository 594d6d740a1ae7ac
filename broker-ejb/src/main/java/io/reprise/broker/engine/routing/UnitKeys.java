package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.RoutingDecision;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Replaceable;
import io.reprise.broker.engine.log.KeyDigest;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans what the keys of one work unit's messages would do, before it is known whether the unit will be stored. Changes
 * nothing. Used only by the committer thread.
 */
final class UnitKeys {
    private final Draft draft;
    private final List<AckRef> acknowledged;
    private final Set<KeyDigest> duplicateIds = new HashSet<>(0);
    private final Set<AckRef> freed = new HashSet<>(0);

    /** A message whose {@code _AMQ_DUPL_ID} an earlier unit has used. */
    private @Nullable Message repeated;

    UnitKeys(Draft draft, List<AckRef> acknowledged) {
        this.draft = draft;
        this.acknowledged = acknowledged;
    }

    /** Returns the decision for a message whose duplicate id is not new, and otherwise null. */
    @Nullable
    RoutingDecision checkDuplicate(KeyDigest id, EncodedMessage encoded, VpnSettings settings) {
        Message message = encoded.message();
        if (draft.duplicateIds().contains(id, settings)) {
            if (mayStandForTransaction(message)) {
                repeated = message;
            }
            return new RoutingDecision.Duplicate(encoded, false);
        }
        if (draft.duplicateIds().isPrepared(id)) {
            return new RoutingDecision.Refused(new Rejected(
                    ErrorCode.BACK_PRESSURE, describe(message) + " is in a prepared branch whose outcome is pending"));
        }
        return duplicateIds.add(id) ? null : new RoutingDecision.Duplicate(encoded, false);
    }

    /**
     * Returns a refusal if the unit repeats an {@code _AMQ_DUPL_ID} and has a message without any id. On Artemis one id
     * may stand for its whole transaction, so that message may be a duplicate too.
     */
    @Nullable
    RoutingDecision checkRepeatedTransaction(List<RoutingDecision> planned) {
        Message duplicate = repeated;
        if (duplicate == null || planned.stream().noneMatch(UnitKeys::isUnidentified)) {
            return null;
        }
        return new RoutingDecision.Refused(new Rejected(
                ErrorCode.DUPLICATE_ID,
                describe(duplicate) + " was accepted before, and the transaction also has messages without an id"));
    }

    /** A bridge's transaction holds unrelated messages, and the bridge would retry a rejected one forever. */
    private static boolean mayStandForTransaction(Message message) {
        return !message.properties().containsKey(KeyProperties.DUPLICATE_ID)
                && !message.properties().containsKey(KeyProperties.ARTEMIS_BRIDGED_IDS);
    }

    private static boolean isUnidentified(RoutingDecision decision) {
        return decision instanceof RoutingDecision.Accepted accepted
                && accepted.keys().duplicateId() == null
                && accepted.publisher() == null;
    }

    private static String describe(Message message) {
        return "duplicate id '" + ErrorText.truncate(String.valueOf(KeyProperties.duplicateId(message))) + "' on '"
                + message.topic() + "'";
    }

    /**
     * Returns the messages whose quota a new message with this key may use. Each is returned only once per unit, and none
     * that a replay has set aside.
     */
    List<AckRef> takeFreed(KeyDigest key, long endpointId) {
        if (freed.isEmpty()) {
            freed.addAll(acknowledged);
        }
        return draft.keys().replaceable(key, endpointId).stream()
                .map(Replaceable::ref)
                .filter(ref -> ref.endpointId() != VpnState.SNAPSHOTS && !draft.isSetAside(ref) && freed.add(ref))
                .toList();
    }
}
