package io.reprise.broker.model.management;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The traffic statistics of VPNs and endpoints. Most have the name that SEMP v2 gives them. */
public enum Statistic {
    MSG_SPOOL_PEAK_USAGE(Scope.ENDPOINT, Reset.NO, "The highest msgSpoolUsage."),
    MSG_SPOOL_USAGE(Scope.BOTH, Reset.NO, "Quota used, in bytes."),
    RX_MSG_RATE(Scope.BOTH, Reset.NO, "Messages received in the last full second."),
    RX_BYTE_RATE(Scope.BOTH, Reset.NO, "Bytes received in the last full second."),
    TX_MSG_RATE(Scope.BOTH, Reset.NO, "Messages delivered in the last full second."),
    TX_BYTE_RATE(Scope.BOTH, Reset.NO, "Bytes delivered in the last full second."),
    AVERAGE_RX_MSG_RATE(Scope.BOTH, Reset.NO, "Messages received per second over the last minute."),
    AVERAGE_RX_BYTE_RATE(Scope.BOTH, Reset.NO, "Bytes received per second over the last minute."),
    AVERAGE_TX_MSG_RATE(Scope.BOTH, Reset.NO, "Messages delivered per second over the last minute."),
    AVERAGE_TX_BYTE_RATE(Scope.BOTH, Reset.NO, "Bytes delivered per second over the last minute."),
    RX_MSG_COUNT(Scope.BOTH, Reset.YES, "Messages received."),
    RX_BYTE_COUNT(Scope.BOTH, Reset.YES, "Bytes received."),
    TX_MSG_COUNT(Scope.BOTH, Reset.YES, "Deliveries, including redeliveries."),
    TX_BYTE_COUNT(Scope.BOTH, Reset.YES, "Bytes delivered."),
    DATA_RX_MSG_COUNT(Scope.VPN, Reset.YES, "The same as rxMsgCount."),
    DATA_RX_BYTE_COUNT(Scope.VPN, Reset.YES, "The same as rxByteCount."),
    DATA_TX_MSG_COUNT(Scope.VPN, Reset.YES, "The same as txMsgCount."),
    DATA_TX_BYTE_COUNT(Scope.VPN, Reset.YES, "The same as txByteCount."),
    DISCARDED_RX_MSG_COUNT(Scope.VPN, Reset.YES, "Rejected sends, and direct messages dropped on arrival."),
    DISCARDED_TX_MSG_COUNT(Scope.VPN, Reset.YES, "Direct messages dropped for slow subscribers."),
    MSG_SPOOL_MSG_COUNT(Scope.VPN, Reset.NO, "Messages on all endpoints."),
    MSG_SPOOL_RX_MSG_COUNT(Scope.VPN, Reset.YES, "Guaranteed messages received."),
    MSG_SPOOL_TX_MSG_COUNT(Scope.VPN, Reset.YES, "Deliveries from endpoints."),
    ACKNOWLEDGED_MSGS(Scope.VPN, Reset.NO, "Messages acknowledged on all endpoints."),
    SPOOLED_BYTE_COUNT(Scope.ENDPOINT, Reset.YES, "The same as rxByteCount."),
    TX_UNACKED_MSG_COUNT(Scope.ENDPOINT, Reset.NO, "Messages delivered and not yet settled."),
    IN_PROGRESS_ACK_MSG_COUNT(Scope.ENDPOINT, Reset.NO, "Acknowledgements in prepared transactions."),
    REDELIVERED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Redeliveries."),
    DELETED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Messages that an administrator deleted or dead-lettered."),
    LOWEST_MSG_ID(Scope.ENDPOINT, Reset.NO, "The lowest message id on the endpoint; 0 if it is empty."),
    HIGHEST_MSG_ID(Scope.ENDPOINT, Reset.NO, "The highest message id on the endpoint; 0 if it is empty."),
    LAST_SPOOLED_MSG_ID(Scope.ENDPOINT, Reset.NO, "The id of the last message received."),
    HIGHEST_ACKED_MSG_ID(Scope.ENDPOINT, Reset.NO, "The highest message id acknowledged."),
    OLDEST_SPOOLED_TIME(Scope.ENDPOINT, Reset.NO, "The first message's spooledTime; 0 if empty, absent if unreadable."),
    BIND_REQUEST_COUNT(Scope.ENDPOINT, Reset.YES, "Authorised attempts to bind a consumer."),
    BIND_SUCCESS_COUNT(Scope.ENDPOINT, Reset.YES, "Successful binds."),
    BIND_REQUEST_RATE(Scope.ENDPOINT, Reset.NO, "Bind attempts in the last full second."),
    AVERAGE_BIND_REQUEST_RATE(Scope.ENDPOINT, Reset.NO, "Bind attempts per second over the last minute."),
    DISABLED_BIND_FAILURE_COUNT(Scope.ENDPOINT, Reset.YES, "Binds refused because egress was disabled."),
    MAX_BIND_COUNT_EXCEEDED_BIND_FAILURE_COUNT(Scope.ENDPOINT, Reset.YES, "Binds refused by maxBindCount."),
    DISABLED_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Messages refused because ingress was disabled."),
    MAX_MSG_SIZE_EXCEEDED_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Messages refused by maxMsgSize."),
    MAX_MSG_SPOOL_USAGE_EXCEEDED_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Messages refused by a spool quota."),
    LOW_PRIORITY_MSG_CONGESTION_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Low-priority messages refused."),
    MAX_TTL_EXPIRED_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Expired messages deleted."),
    MAX_TTL_EXPIRED_TO_DMQ_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Expired messages dead-lettered."),
    MAX_TTL_EXPIRED_TO_DMQ_FAILED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Failed attempts to dead-letter on expiry."),
    MAX_REDELIVERY_EXCEEDED_DISCARDED_MSG_COUNT(Scope.ENDPOINT, Reset.YES, "Messages deleted at the delivery limit."),
    MAX_REDELIVERY_EXCEEDED_TO_DMQ_MSG_COUNT(
            Scope.ENDPOINT, Reset.YES, "Messages dead-lettered at the delivery limit."),
    MAX_REDELIVERY_EXCEEDED_TO_DMQ_FAILED_MSG_COUNT(
            Scope.ENDPOINT, Reset.YES, "Failed attempts to dead-letter at the delivery limit."),
    DEAD_LETTERED_MSGS(Scope.ENDPOINT, Reset.NO, "Messages moved to the dead message queue, for any reason.");

    private enum Scope {
        VPN,
        ENDPOINT,
        BOTH
    }

    private enum Reset {
        YES,
        NO
    }

    private final Scope scope;
    private final Reset reset;
    private final String text;
    private final String attribute;

    Statistic(Scope scope, Reset reset, String text) {
        this.scope = scope;
        this.reset = reset;
        this.text = text;
        this.attribute = Pattern.compile("_(.)")
                .matcher(name().toLowerCase(Locale.ROOT))
                .replaceAll(match -> match.group(1).toUpperCase(Locale.ROOT));
    }

    public static List<Statistic> ofVpns() {
        return Stream.of(values()).filter(each -> each.scope != Scope.ENDPOINT).toList();
    }

    public static List<Statistic> ofEndpoints() {
        return Stream.of(values()).filter(each -> each.scope != Scope.VPN).toList();
    }

    /** Returns the name used in the management API. */
    public String attribute() {
        return attribute;
    }

    /** Returns whether clearing the statistics sets this one to zero. */
    public boolean isResettable() {
        return reset == Reset.YES;
    }

    public String text() {
        return text;
    }
}
