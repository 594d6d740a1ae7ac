package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.endpoint.EndpointCall;
import io.reprise.broker.web.management.endpoint.EndpointCollection;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Converts messages to API rows. Times are Unix seconds. Exception details need permission to see payloads. */
public final class MessageRows {
    private static final String TWIN = "twinMsgId";
    private static final Function<EndpointCollection, AttributeTable<MessageView>> METADATA =
            EndpointCollection.precomputed(MessageRows::metadata);
    private static final Function<EndpointCollection, AttributeTable<MessageView>> WITH_FAILURES =
            EndpointCollection.precomputed(
                    collection -> FailureFields.addTo(metadata(collection), MessageView::lastFailure));

    private MessageRows() {}

    public static Columns columns(EndpointCollection collection, boolean showsPayloads) {
        return attributes(collection, showsPayloads).columns().and(TWIN, Long.class);
    }

    private static AttributeTable<MessageView> attributes(EndpointCollection collection, boolean showsPayloads) {
        return (showsPayloads ? WITH_FAILURES : METADATA).apply(collection);
    }

    private static AttributeTable<MessageView> metadata(EndpointCollection collection) {
        return new AttributeTable<MessageView>(VpnCall.VPN_NAME, collection.nameAttribute())
                .number("msgId", MessageView::msgId)
                .text(
                        "replicationGroupMsgId",
                        message -> message.replicationGroupMsgId().format())
                .text("topic", MessageView::topic)
                .number("size", MessageView::sizeBytes)
                .number("priority", MessageView::priority)
                .number("spooledTime", message -> message.spooledTimeMillis() / 1_000)
                .number("expiryTime", message -> toSecondsRoundedUp(message.expirationMillis()))
                .number("deliveryCount", MessageView::deliveryCount)
                .flag("redelivered", message -> message.deliveryCount() > 0)
                .text("state", message -> message.state().text())
                .number("delayedUntil", message -> toSecondsRoundedUp(message.delayedUntilMillis()))
                .text("heldReason", MessageView::heldReason)
                .text("deathReason", ofDeadLetter(death -> death.reason().text(), ""))
                .text(DeadLetterSource.NAME, ofDeadLetter(DeadLetter::endpointName, ""))
                .text(DeadLetterSource.TYPE, DeadLetterSource::typeOf)
                .add("deathTime", Long.class, ofDeadLetter(death -> death.timeMillis() / 1_000, 0L))
                .add("deathCount", Long.class, ofDeadLetter(death -> (long) death.deliveryCount(), 0L))
                .text("deadLetterGroupId", MessageView::deadLetterGroupId)
                .text(
                        "pendingAction",
                        message ->
                                message.pendingAction().map(MessageAction::text).orElse(""));
    }

    private static <V> Function<MessageView, V> ofDeadLetter(Function<DeadLetter, V> reader, V ifNotDead) {
        return message -> message.deadLetter().map(reader).orElse(ifNotDead);
    }

    static List<Row> rows(EndpointCall call, List<MessageView> messages, EndpointMessages source) {
        List<Long> dead = messages.stream()
                .filter(message -> message.deadLetter().isPresent())
                .map(MessageView::msgId)
                .toList();
        Map<Long, Long> twins = dead.isEmpty() ? Map.of() : source.twinsOf(dead);
        return messages.stream()
                .map(message -> row(call, message, twins.getOrDefault(message.msgId(), 0L)))
                .toList();
    }

    private static Row row(EndpointCall call, MessageView message, long twinMsgId) {
        Map<String, Object> attributes =
                attributes(call.collection(), call.maySeePayloads()).read(message, call.vpn(), call.name());
        attributes.put(TWIN, twinMsgId);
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
