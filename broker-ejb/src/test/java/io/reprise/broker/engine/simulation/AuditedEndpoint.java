package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The messages that the commits so far have left on an endpoint. */
final class AuditedEndpoint {
    /** Includes the messages that a replay has set aside or holds back. */
    final Set<AuditedMessage> messages = new LinkedHashSet<>();

    /** The latest end of each consumer's pause after a failure, by the slot in its name. */
    final Map<Integer, Long> pausedUntilMillis = new HashMap<>();

    EndpointConfig config;

    /** Null unless a replay is running. */
    @Nullable
    AuditedReplay replay;

    /** The replay that an administrator is starting. */
    @Nullable
    AuditedReplay requestedReplay;

    /** The latest text that was noted for its present topic and selector. */
    @Nullable
    SubscriberText subscriber;

    /** How many messages the dry run of a requested deletion has counted, or -1. */
    long deletableMessages = -1;

    /** The last step in which it was above its quota with {@code discardOld}. */
    int overflowStep = -1;

    /** Whether it is a staging queue whose release has begun under the present owner. */
    boolean releasing;

    /** The last step in which it was not paused throughout. */
    int deliveringStep;

    private final List<AuditedMessage> everHeld = new ArrayList<>();

    AuditedEndpoint(EndpointConfig config) {
        this.config = config;
    }

    void add(AuditedMessage message) {
        messages.add(message);
        everHeld.add(message);
    }

    void remove(AuditedMessage message, int step) {
        messages.remove(message);
        message.leftStep = Math.min(message.leftStep, step);
    }

    /** Whether it is a staging queue that new messages skip. */
    boolean isEmptiedByRelease() {
        return releasing && messages.isEmpty();
    }

    /** Returns every message that it has had, in the order of arrival. */
    List<AuditedMessage> arrivals() {
        return List.copyOf(everHeld);
    }

    /** Finds a message, even if it has left. */
    AuditedMessage find(int replayNumber, long msgId) {
        return everHeld.stream()
                .filter(message -> message.replay == replayNumber && message.slot.msgId() == msgId)
                .findAny()
                .orElseThrow(() -> new Violation("unexpected message", this + " never had the id " + msgId, null));
    }

    boolean hasHeldNewerThan(long msgId) {
        return everHeld.stream().anyMatch(message -> message.slot.msgId() > msgId);
    }

    /** Returns the messages that consumers can get, in the order of their ids. */
    List<AuditedMessage> visible() {
        return messages.stream()
                .filter(message -> replay == null || !replay.hides(message) || replay.hasMerged(message))
                .sorted(Comparator.comparingLong(message -> message.slot.msgId()))
                .toList();
    }

    long usedBytes() {
        return visible().stream()
                .filter(message -> replay == null || !replay.hasMerged(message))
                .mapToLong(message -> message.slot.sizeBytes())
                .sum();
    }

    /** Whether it must discard its oldest messages. */
    boolean overflows() {
        EndpointSettings settings = config.settings();
        return settings.overflowPolicy() == OverflowPolicy.DISCARD_OLD
                && !settings.isLastValueQueue()
                && usedBytes() > settings.maxSpoolBytes();
    }

    EndpointMessages on(AdministrationSpi vpn) {
        return vpn.messages(config.kind(), config.name());
    }

    /** A message and its replayed copy count as one. */
    long countMessages() {
        return messages.stream().map(message -> message.slot.msgId()).distinct().count();
    }

    void checkDeletion() {
        RemovalRules.require(
                countMessages() <= deletableMessages,
                RemovalCause.ENDPOINT_DELETED,
                this,
                messages + " after a dry run that counted " + deletableMessages);
    }

    /** Checks that the broker shows exactly these messages, and charges exactly their size. */
    void compareWith(AdministrationSpi vpn) {
        List<Long> listed =
                on(vpn).after(0, 1_000).stream().map(MessageView::msgId).toList();
        List<AuditedMessage> visible = visible();
        Violation.check(
                listed.equals(
                        visible.stream().map(message -> message.slot.msgId()).toList()),
                "lost or unexpected message",
                "%s lists %s instead of %s",
                this,
                listed,
                visible);
        long charged = vpn.endpointStatistics(config.kind(), config.name()).spooledBytes();
        Violation.check(
                charged == usedBytes(), "quota usage", "%s charges %d B instead of %d B", this, charged, usedBytes());
        Violation.check(
                !config.settings().isLastValueQueue() || visible.size() <= 1,
                "several last values",
                "%s holds %s",
                this,
                visible);
    }

    @Override
    public String toString() {
        return config.name();
    }
}
