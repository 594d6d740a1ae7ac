package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.topic.TopicName;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message of an audited trace, and where the configuration at the time of its send lets it go. */
final class AuditedSend {
    final Send send;
    final long deliveryTimeMillis;

    /** The settings of the endpoints that match the message, by their ids. */
    final Map<Long, EndpointSettings> routes = new HashMap<>();

    /** The staging queues of those among them that were held. */
    final Map<Long, AuditedEndpoint> holds = new HashMap<>();

    /** Whether a drain added it to its one endpoint. */
    boolean imported;

    /** Whether its sender has replaced or cancelled it before its delivery time. */
    boolean withdrawn;
    /** Whether an administrator has asked to erase it. */
    boolean erased;
    /** The start of its encoding, which includes its unique number, as a dump shows it. */
    final String storedPrefix;

    /** The body that an operator gave it in place of a dead letter's; null if a client sent it. */
    @Nullable
    String correction;

    private AuditedSend(World world, Send send) {
        this.send = send;
        byte[] withoutBody = MessageCodec.encode(
                send.message(world.ledger.nowMillis()).bytes(new byte[0]).build());
        storedPrefix = new String(withoutBody, 0, withoutBody.length - 2, StandardCharsets.ISO_8859_1);
        world.audit.erasures.sends.add(this);
        deliveryTimeMillis = send.deliveryTimeMillis(world.ledger.nowMillis());
    }

    static AuditedSend published(World world, Send send) {
        AuditedSend sent = new AuditedSend(world, send);
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            if (endpoint.matches(send)) {
                EndpointConfig config = world.audit.endpoint(endpoint.name).orElseThrow().config;
                sent.routes.put(config.id(), endpoint.settings);
                world.audit
                        .stagingQueue(config)
                        .ifPresent(holding -> sent.applyHold(config, holding, world.ledger.nowMillis()));
            }
        }
        return sent;
    }

    /** A hold applies at the send, and again at the commit of its transaction. */
    void applyHold(EndpointConfig endpoint, AuditedEndpoint holding, long nowMillis) {
        if (routes.containsKey(endpoint.id())
                && !holding.isEmptiedByRelease()
                && (deliveryTimeMillis <= nowMillis || endpoint.settings().isLastValueQueue())
                && holds.putIfAbsent(endpoint.id(), holding) == null) {
            routes.put(holding.config.id(), routes.get(endpoint.id()));
        }
    }

    static AuditedSend imported(World world, Send send, AuditedEndpoint endpoint) {
        AuditedSend sent = new AuditedSend(world, send);
        sent.imported = true;
        sent.routes.put(endpoint.config.id(), endpoint.config.settings());
        return sent;
    }

    static AuditedSend corrected(World world, AuditedSend original, String text) {
        AuditedSend sent = new AuditedSend(world, original.send);
        sent.correction = text;
        return sent;
    }

    byte[] body() {
        return correction == null ? send.body() : correction.getBytes(StandardCharsets.UTF_8);
    }

    boolean hasScheduleKeyOf(AuditedSend other) {
        return !imported
                && correction == null
                && other.correction == null
                && send.keyUse() == Send.KeyUse.SCHEDULE
                && send.key() == other.send.key()
                && send.topic().equals(other.send.topic());
    }

    /**
     * Checks that the endpoint got the confirmed message exactly if it matches, unless its settings let it be skipped. During a hold, its
     * staging queue must get the message instead, until a release has emptied that. The endpoint's settings at the send apply.
     */
    void checkArrival(EndpointConfig endpoint, MessageSlot slot) {
        AuditedEndpoint holding = holds.get(endpoint.id());
        boolean direct = slot.isPlacedOn(endpoint.id());
        boolean held = holding != null && slot.isPlacedOn(holding.config.id());
        Violation.check(
                !direct || holding == null || (!held && holding.isEmptiedByRelease()),
                "hold overtaken",
                "%s on %s",
                send,
                endpoint.name());
        EndpointSettings admitting = routes.get(endpoint.id());
        boolean arrived = direct || held;
        Violation.check(
                arrived
                        ? admitting != null && isAllowed(admitting)
                        : admitting == null
                                || endpoint.isStagingQueue()
                                || !(isRequired(admitting) || isAddressedWhileClosed(endpoint, admitting)),
                "routing",
                "%s on %s: arrived=%s",
                send,
                endpoint.name(),
                arrived);
    }

    /** A hold puts its messages behind the imported and corrected ones, which have higher ids. */
    boolean wasHeldBehind(AuditedSend other, EndpointConfig endpoint) {
        return holds.containsKey(endpoint.id()) && (other.imported || other.correction != null);
    }

    private boolean isAllowed(EndpointSettings settings) {
        return settings.ingressEnabled() && send.bodyBytes() <= settings.maxMsgSizeBytes();
    }

    /** Such a send must fail, whatever the queue's policy is. */
    private boolean isAddressedWhileClosed(EndpointConfig queue, EndpointSettings settings) {
        return !settings.ingressEnabled()
                && !send.isDirect()
                && send.topic().equals(TopicName.QUEUE_PREFIX + queue.name());
    }

    private static boolean isRequired(EndpointSettings settings) {
        return switch (settings.rejectMsgToSender()) {
            case ALWAYS -> true;
            case WHEN_ENABLED -> settings.ingressEnabled();
            case NEVER -> false;
        };
    }

    @Override
    public String toString() {
        return "#" + send.number();
    }
}
