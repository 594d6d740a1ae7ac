package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.management.endpoint.EndpointCollection;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import java.util.LinkedHashMap;
import java.util.Map;

/** Converts messages to API rows. Times are Unix seconds. Exception details need permission to see payloads. */
public final class MessageRows {
    private MessageRows() {}

    public static Columns columns(EndpointCollection collection, boolean showsPayloads) {
        Columns columns = Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(collection.nameAttribute(), String.class)
                .and("msgId", Long.class)
                .and("replicationGroupMsgId", String.class)
                .and("topic", String.class)
                .and("size", Long.class)
                .and("priority", Long.class)
                .and("spooledTime", Long.class)
                .and("expiryTime", Long.class)
                .and("deliveryCount", Long.class)
                .and("redelivered", Boolean.class)
                .and("state", String.class)
                .and("delayedUntil", Long.class)
                .and("heldReason", String.class)
                .and("deathReason", String.class)
                .and("deathEndpointName", String.class)
                .and("deathTime", Long.class)
                .and("deathCount", Long.class);
        return showsPayloads
                ? columns.and("lastExceptionClass", String.class).and("lastExceptionMessage", String.class)
                : columns;
    }

    static Row row(EndpointCall call, MessageView message) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, call.vpn());
        attributes.put(call.collection().nameAttribute(), call.name());
        attributes.put("msgId", message.msgId());
        attributes.put("replicationGroupMsgId", message.replicationGroupMsgId().format());
        attributes.put("topic", message.topic());
        attributes.put("size", (long) message.sizeBytes());
        attributes.put("priority", (long) message.priority());
        attributes.put("spooledTime", message.spooledTimeMillis() / 1_000);
        attributes.put("expiryTime", toSecondsRoundedUp(message.expirationMillis()));
        attributes.put("deliveryCount", (long) message.deliveryCount());
        attributes.put("redelivered", message.deliveryCount() > 0);
        attributes.put("state", message.state().text());
        attributes.put("delayedUntil", toSecondsRoundedUp(message.delayedUntilMillis()));
        attributes.put("heldReason", message.heldReason());
        attributes.put(
                "deathReason",
                message.deadLetter()
                        .map(deadLetter -> deadLetter.reason().text())
                        .orElse(""));
        attributes.put(
                "deathEndpointName",
                message.deadLetter().map(DeadLetter::endpointName).orElse(""));
        attributes.put(
                "deathTime", message.deadLetter().map(DeadLetter::timeMillis).orElse(0L) / 1_000);
        attributes.put(
                "deathCount",
                message.deadLetter()
                        .map(deadLetter -> (long) deadLetter.deliveryCount())
                        .orElse(0L));
        if (call.maySeePayloads()) {
            attributes.put(
                    "lastExceptionClass",
                    message.lastFailure().map(DeliveryFailure::exceptionClass).orElse(""));
            attributes.put(
                    "lastExceptionMessage",
                    message.lastFailure().map(DeliveryFailure::message).orElse(""));
        }
        String name = Long.toString(message.msgId());
        String uri = call.semp()
                .link("monitor", "msgVpns", call.vpn(), call.collection().segment(), call.name(), "msgs", name);
        return new Row(name, attributes, Payloads.links(uri));
    }

    /** Converts to seconds, rounding up, so that a deadline is never shown as passed too early. */
    public static long toSecondsRoundedUp(long millis) {
        return millis / 1_000 + (millis % 1_000 > 0 ? 1 : 0);
    }
}
