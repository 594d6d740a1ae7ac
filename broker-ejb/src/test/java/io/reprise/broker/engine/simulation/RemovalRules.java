package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.access.ClientAccess;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the removals of one commit: each needs a {@link RemovalCause} whose condition holds.
 *
 * @param directory the configuration at the commit
 */
record RemovalRules(EntryHead commit, EndpointDirectory directory, long nowMillis, int step) {
    static void require(boolean holds, RemovalCause cause, AuditedEndpoint endpoint, Object detail) {
        Violation.check(holds, "removal without its cause: " + cause.title(), "on %s, %s", endpoint, detail);
    }

    void check(AuditedEndpoint endpoint, AuditedMessage message, Effect.Removal reason) {
        if (leavesWithItsCopy(endpoint, message)) {
            return;
        }
        RemovalCause cause = switch (reason) {
            case ACKNOWLEDGED -> RemovalCause.ACKNOWLEDGED;
            case REJECTED -> isForbidden(endpoint.config, message) ? RemovalCause.FORBIDDEN : RemovalCause.REJECTED;
            case REDELIVERY_LIMIT -> RemovalCause.DELIVERY_LIMIT;
            case EXPIRED ->
                holds(RemovalCause.AGE_LIMIT, endpoint, message) ? RemovalCause.AGE_LIMIT : RemovalCause.EXPIRED;
            case OVERFLOW -> RemovalCause.OVERFLOW;
            case REPLACED -> message.sent.withdrawn ? RemovalCause.WITHDRAWN : RemovalCause.NEWER_VALUE;
            case PURGED -> message.sent.erased ? RemovalCause.ERASED : RemovalCause.MESSAGE_ACTION;
            case RETRIED -> RemovalCause.MESSAGE_ACTION;
        };
        require(holds(cause, endpoint, message), cause, endpoint, message);
        if (cause.deadLetters()) {
            checkDeadLetter(cause, endpoint, message);
        }
    }

    private boolean holds(RemovalCause cause, AuditedEndpoint endpoint, AuditedMessage message) {
        EndpointSettings settings = endpoint.config.settings();
        return switch (cause) {
            case ACKNOWLEDGED, REJECTED -> message.requested.contains(cause);
            case MESSAGE_ACTION ->
                message.requested.contains(cause)
                        && (message.deletable || moved(message).findAny().isPresent());
            case DELIVERY_LIMIT -> settings.maxRedelivery() > 0 && message.deliveries >= settings.maxRedelivery();
            case EXPIRED ->
                settings.respectTtlEnabled()
                        && ExpireWhileDisabled.mayExpire(directory.vpn().settings())
                        && message.expiresMillis != 0
                        && message.expiresMillis <= nowMillis;
            case AGE_LIMIT ->
                !settings.maxMsgAge().isZero()
                        && !message.isCopy()
                        && nowMillis - message.arrivedMillis
                                > settings.maxMsgAge().toMillis();
            case OVERFLOW -> endpoint.overflowStep == step && (endpoint.replay == null || endpoint.replay.isJoined());
            case NEWER_VALUE ->
                endpoint.messages.stream()
                        .anyMatch(other -> other != message && replaces(other, message, endpoint.config));
            case FORBIDDEN -> isForbidden(endpoint.config, message);
            case ERASED -> message.sent.erased;
            case WITHDRAWN -> message.sent.withdrawn;
            case ENDPOINT_DELETED, REPLAY_COMPLETED, REPLAY_FAILED, LOG_REPAIRED ->
                false; // these remove whole backlogs
        };
    }

    private boolean isForbidden(EndpointConfig endpoint, AuditedMessage message) {
        String owner = endpoint.settings().owner();
        String topic = message.slot.topic();
        return !owner.isEmpty()
                && endpoint.subscriptions().stream().noneMatch(filter -> filter.matches(TopicName.of(topic)))
                && !new ClientAccess(Broker.DEFAULT_VPN, ClientIdentity.inServer(owner))
                        .mayRead(directory, endpoint, topic);
    }

    /** Dead letters have no order but that of their arrival. */
    private static boolean replaces(AuditedMessage newer, AuditedMessage older, EndpointConfig endpoint) {
        boolean isNewer =
                newer.slot.rootMsgId() >= older.slot.rootMsgId() || newer.sent.wasHeldBehind(older.sent, endpoint);
        if (endpoint.settings().isLastValueQueue()) {
            return isNewer || (newer.slot.deadLetter() != null && newer.slot.msgId() > older.slot.msgId());
        }
        return isNewer
                && !older.lastValueKey.isEmpty()
                && older.lastValueKey.equals(newer.lastValueKey)
                && older.sent.send.key() == newer.sent.send.key();
    }

    /** A message that a replay has set aside shares the fate of its replayed copy. */
    private boolean leavesWithItsCopy(AuditedEndpoint endpoint, AuditedMessage message) {
        return !message.isCopy()
                && commit.effects().stream()
                        .anyMatch(effect -> effect instanceof Effect.Removed removed
                                && removed.endpointId() == endpoint.config.id()
                                && AckRef.replayOf(removed.generation()) > 0
                                && Arrays.binarySearch(removed.msgIds(), message.slot.msgId()) >= 0);
    }

    private void checkDeadLetter(RemovalCause cause, AuditedEndpoint endpoint, AuditedMessage message) {
        EndpointSettings settings = endpoint.config.settings();
        Optional<EndpointName> name =
                cause == RemovalCause.EXPIRED ? settings.expiryMsgQueue() : settings.deadMsgQueue();
        Optional<EndpointConfig> queue = name.map(target -> directory.byName(EndpointKind.QUEUE, target.text()));
        boolean endsChain = endpoint.config.isDefaultDeadMessageQueue()
                && (cause == RemovalCause.DELIVERY_LIMIT || cause == RemovalCause.REJECTED);
        boolean deleted = (name.isEmpty() && !endsChain)
                || (!message.sent.send.isDmqEligible() && settings.respectDmqEligibleEnabled());
        Violation.check(
                deleted
                        || queue.filter(target -> moved(message).anyMatch(slot -> slot.isPlacedOn(target.id())))
                                .isPresent(),
                "lost dead letter",
                "%s left %s by %s",
                message,
                endpoint,
                cause);
    }

    private Stream<MessageSlot> moved(AuditedMessage message) {
        return commit.messages().stream()
                .filter(slot -> slot.alias() != null && slot.rootMsgId() == message.slot.rootMsgId());
    }
}
