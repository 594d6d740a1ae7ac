package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.LoggedMessage;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.web.management.VpnCall;
import io.reprise.broker.web.management.message.MessageContentFields;
import io.reprise.broker.web.management.message.MessageListing;
import io.reprise.broker.web.management.message.MessageRows;
import io.reprise.broker.web.management.message.Payloads;
import io.reprise.broker.web.semp.AttributeTable;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Row;
import java.util.Map;

/**
 * Converts messages of the replay log to rows of the management API. Properties and the payload preview are read only
 * for the rows that are returned. Times are Unix seconds.
 */
public record LoggedMessageRows(ReplayLogCall call, ReplayLog log, boolean showsPayloads) {
    static final String SEGMENT = "msgs";

    private static final AttributeTable<LoggedMessage> METADATA = new AttributeTable<LoggedMessage>(
                    VpnCall.VPN_NAME, ReplayLogCall.NAME)
            .number("msgId", LoggedMessage::msgId)
            .text("replicationGroupMsgId", message -> message.id().format())
            .text("topic", LoggedMessage::topic)
            .number("size", LoggedMessage::sizeBytes)
            .number("priority", LoggedMessage::priority)
            .flag("persistent", LoggedMessage::persistent)
            .number("spooledTime", message -> message.spooledTimeMillis() / 1_000)
            .number("expiryTime", message -> MessageRows.toSecondsRoundedUp(message.expirationMillis()));

    /** Returns the columns that are available without reading the message. */
    static Columns metadataColumns() {
        return METADATA.columns();
    }

    public Columns columns() {
        return columns(showsPayloads);
    }

    public static Columns columns(boolean showsPayloads) {
        return MessageContentFields.addTo(metadataColumns(), showsPayloads);
    }

    Row row(LoggedMessage message) {
        Map<String, Object> attributes = METADATA.read(message, call.vpn(), call.name());
        String name = Long.toString(message.msgId());
        return new Row(name, attributes, Payloads.links(call.logLink("monitor", call.name(), SEGMENT, name)));
    }

    /** Adds the content attributes, unless the message has been trimmed in the meantime. */
    Row loadDetails(Row row) {
        return log.message(MessageListing.parseMsgId(row.name()))
                .map(message -> MessageContentFields.addTo(row, message, showsPayloads))
                .orElse(row);
    }
}
