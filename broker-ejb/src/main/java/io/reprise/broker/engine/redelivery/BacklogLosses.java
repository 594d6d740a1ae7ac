package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.MessageStatus;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.live.Expiry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Counts the waiting messages that an endpoint's new settings would remove. Used for one plan; blocks on the database. */
public final class BacklogLosses {
    private static final int PAGE_SIZE = 1_000;

    /** Further messages are not examined, and count as possibly removed. */
    private static final int MAX_EXAMINED = 100_000;

    private final VpnCore core;
    private final EndpointDispatch dispatch;
    private final EndpointConfig after;
    private final Holdings holdings;

    /** The reasons for which the change can remove messages, with the number found so far. */
    private final Map<DeathReason, Long> counts = new EnumMap<>(DeathReason.class);

    private long excessBytes;

    private BacklogLosses(VpnCore core, EndpointDispatch dispatch, EndpointSettings settings) {
        this.core = core;
        this.dispatch = dispatch;
        this.after = dispatch.config().withSettings(settings);
        this.holdings = core.holdings(after);
        this.excessBytes = evictsSooner(dispatch.config().settings(), settings)
                ? holdings.sizeBytes() - settings.maxSpoolBytes()
                : OverflowEvictor.excessBytes(dispatch, settings);
    }

    /** If so, the change is also the cause of what is evicted when the other messages join the backlog. */
    private static boolean evictsSooner(EndpointSettings old, EndpointSettings next) {
        return OverflowControl.discardsOld(next)
                && (!OverflowControl.discardsOld(old) || next.maxSpoolBytes() < old.maxSpoolBytes());
    }

    public static List<DataLoss> of(VpnCore core, EndpointDefinition wanted) {
        return new BacklogLosses(core, core.dispatchOf(core.endpoint(wanted.kind(), wanted.name())), wanted.settings())
                .count();
    }

    private List<DataLoss> count() {
        findReasons(dispatch.config().settings(), after.settings());
        long unexamined = counts.isEmpty() ? 0 : examineOldest();
        List<DataLoss> losses = new ArrayList<>();
        counts.forEach((reason, count) -> {
            long possible = switch (reason) {
                case OVERFLOW -> excessBytes <= 0 ? 0 : unexamined + holdings.outsideBacklog();
                case TTL -> unexamined + holdings.outsideBacklog();
                // The other parts have never been delivered.
                case REDELIVERY, CONSUMER_LOST -> unexamined + holdings.setAside();
                case ADMIN, REJECTED -> 0;
            };
            losses.add(DataLoss.of(
                    core.store().vpn(),
                    cause(reason) + (possible > 0 || holdings.outsideBacklog() > 0 ? " up to" : ""),
                    count + possible,
                    DataLoss.Kind.MESSAGES));
        });
        return losses;
    }

    private void findReasons(EndpointSettings old, EndpointSettings next) {
        // Messages that a dead message queue has refused leave as soon as they have another way out.
        boolean changesWayOut = !(old.deadMsgQueue().equals(next.deadMsgQueue())
                && old.expiryMsgQueue().equals(next.expiryMsgQueue())
                && old.respectDmqEligibleEnabled() == next.respectDmqEligibleEnabled());
        boolean releasesHeld = changesWayOut && dispatch.metrics().held() > 0;
        if (excessBytes > 0) {
            counts.put(DeathReason.OVERFLOW, 0L);
        }
        if (next.respectTtlEnabled() && (releasesHeld || !old.respectTtlEnabled())) {
            counts.put(DeathReason.TTL, 0L);
        }
        if (!DeadLetters.hasNowhereToGo(after, DeathReason.REDELIVERY)
                && (releasesHeld || deliveryLimit(next) < deliveryLimit(old) || (changesWayOut && hasExhausted()))) {
            counts.put(DeathReason.REDELIVERY, 0L);
        }
    }

    /** A refused message at the limit is held only once a consumer finds it again. Only the oldest page is checked. */
    private boolean hasExhausted() {
        return pageAfter(0).stream().anyMatch(msgId -> dispatch.attempts(msgId) >= deliveryLimit(after.settings()));
    }

    private List<Long> pageAfter(long msgId) {
        return core.callOnCommitter(state -> MessagePages.after(state, after.id(), msgId, PAGE_SIZE));
    }

    private static int deliveryLimit(EndpointSettings settings) {
        return settings.maxRedelivery() == 0 ? Integer.MAX_VALUE : settings.maxRedelivery();
    }

    /** Returns the number of messages that were left out. */
    private long examineOldest() {
        long lastMsgId = 0;
        for (int examined = 0; examined < MAX_EXAMINED; examined += PAGE_SIZE) {
            List<Long> page = pageAfter(lastMsgId);
            page.forEach(this::examine);
            if (page.size() < PAGE_SIZE) {
                return 0;
            }
            lastMsgId = page.get(PAGE_SIZE - 1);
        }
        return Math.max(0, holdings.live() - MAX_EXAMINED);
    }

    private void examine(long msgId) {
        MessageSlot slot = excessBytes > 0 || counts.containsKey(DeathReason.TTL)
                ? core.reader().slot(msgId)
                : null;
        MessageStatus status = dispatch.status(msgId);
        if (slot != null && excessBytes > 0) {
            excessBytes -= slot.sizeBytes();
            counts.merge(DeathReason.OVERFLOW, 1L, Long::sum);
        } else if (slot != null
                && Expiry.hasPassed(
                        slot.expirationMillis(after.id()), core.clock().millis())) {
            counts.merge(DeathReason.TTL, 1L, Long::sum);
        } else if (status.isDead() || status.attempts() >= deliveryLimit(after.settings())) {
            counts.computeIfPresent(DeathReason.REDELIVERY, (reason, count) -> count + 1);
        }
    }

    private String cause(DeathReason reason) {
        String limit = switch (reason) {
            case OVERFLOW -> "quota";
            case TTL -> "time to live";
            case REDELIVERY, CONSUMER_LOST -> "delivery limit";
            case ADMIN, REJECTED -> throw new IllegalArgumentException("No setting causes " + reason);
        };
        String moves = after.settings().respectDmqEligibleEnabled() ? "dead-letters or deletes" : "dead-letters";
        return "the " + limit + " of " + after.label() + " "
                + (DeadLetters.targetName(after, reason).isEmpty() ? "deletes" : moves);
    }
}
