package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.MessageCodec;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** A message of an audited trace, and where the configuration at the time of its send lets it go. */
final class AuditedSend {
    final Send send;
    final long deliveryTimeMillis;

    /** The settings of the endpoints that match the message, by their ids. */
    final Map<Long, EndpointSettings> routes = new HashMap<>();

    /** Whether its sender has replaced or cancelled it before its delivery time. */
    boolean withdrawn;
    /** Whether an administrator has asked to erase it. */
    boolean erased;
    /** The start of its encoding, which includes its unique number, as a dump shows it. */
    final String storedPrefix;

    AuditedSend(World world, Send send) {
        this.send = send;
        byte[] withoutBody = MessageCodec.encode(
                send.message(world.ledger.nowMillis()).bytes(new byte[0]).build());
        storedPrefix = new String(withoutBody, 0, withoutBody.length - 2, StandardCharsets.ISO_8859_1);
        world.audit.erasures.sends.add(this);
        deliveryTimeMillis = send.deliveryTimeMillis(world.ledger.nowMillis());

        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            if (endpoint.matches(send)) {
                routes.put(
                        world.audit.endpoint(endpoint.name).orElseThrow().config.id(), endpoint.settings);
            }
        }
    }

    boolean hasScheduleKeyOf(AuditedSend other) {
        return send.keyUse() == Send.KeyUse.SCHEDULE
                && send.key() == other.send.key()
                && send.topic().equals(other.send.topic());
    }

    /** Checks that the endpoint got the confirmed message exactly if it matches, unless its settings let it be skipped. */
    void checkArrival(EndpointConfig endpoint, boolean arrived) {
        EndpointSettings settings = routes.get(endpoint.id());
        boolean allowed =
                settings != null && settings.ingressEnabled() && send.bodyBytes() <= settings.maxMsgSizeBytes();
        boolean required = settings != null
                && switch (settings.rejectMsgToSender()) {
                    case ALWAYS -> true;
                    case WHEN_ENABLED -> settings.ingressEnabled();
                    case NEVER -> false;
                };
        Violation.check(
                arrived ? allowed : !required, "routing", "%s on %s: arrived=%s", send, endpoint.name(), arrived);
    }
}
