package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.message.MessageContentFields;
import io.reprise.broker.web.management.message.MessageListing;
import io.reprise.broker.web.management.message.MessageRows;
import io.reprise.broker.web.management.message.Payloads;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Converts messages of the replay log to rows of the management API. Properties and the payload preview are read only
 * for the rows that are returned. Times are Unix seconds.
 */
public record LoggedMessageRows(ReplayLogCall call, ReplayLog log, boolean showsPayloads) {
    static final String SEGMENT = "msgs";

    /** Returns the columns that are available without reading the message. */
    static Columns metadataColumns() {
        return Columns.none()
                .and(VpnCall.VPN_NAME, String.class)
                .and(ReplayLogCall.NAME, String.class)
                .and("msgId", Long.class)
                .and("replicationGroupMsgId", String.class)
                .and("topic", String.class)
                .and("size", Long.class)
                .and("priority", Long.class)
                .and("persistent", Boolean.class)
                .and("spooledTime", Long.class)
                .and("expiryTime", Long.class);
    }

    public Columns columns() {
        return columns(showsPayloads);
    }

    public static Columns columns(boolean showsPayloads) {
        return MessageContentFields.addTo(metadataColumns(), showsPayloads);
    }

    Row row(LoggedMessage message) {
        Map<String, Object> attributes = new LinkedHashMap<>();
        attributes.put(VpnCall.VPN_NAME, call.vpn());
        attributes.put(ReplayLogCall.NAME, call.name());
        attributes.put("msgId", message.msgId());
        attributes.put("replicationGroupMsgId", message.id().format());
        attributes.put("topic", message.topic());
        attributes.put("size", (long) message.sizeBytes());
        attributes.put("priority", (long) message.priority());
        attributes.put("persistent", message.persistent());
        attributes.put("spooledTime", message.spooledTimeMillis() / 1_000);
        attributes.put("expiryTime", MessageRows.toSecondsRoundedUp(message.expirationMillis()));
        String name = Long.toString(message.msgId());
        return new Row(name, attributes, Payloads.links(call.logLink("monitor", call.name(), SEGMENT, name)));
    }

    /** Adds the content attributes, unless the message has been trimmed in the meantime. */
    Row loadDetails(Row row) {
        Map<String, Object> attributes = new LinkedHashMap<>(row.attributes());
        log.message(MessageListing.parseMsgId(row.name()))
                .ifPresent(message -> MessageContentFields.addTo(attributes, message, showsPayloads));
        return new Row(row.name(), attributes, row.links());
    }
}
