package io.reprise.broker.engine.deliver.statistics;

import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint's latest series of refused sends, all for one cause.
 *
 * @param senders the first few distinct senders, and then "others"
 * @param last the state at the last refusal
 */
public record Refusals(ErrorCode cause, long count, long sinceMillis, List<String> senders, Moment last) {
    /** A series outlasts accepted messages for this long, because a full endpoint accepts one whenever another is consumed. */
    public static final long GAP_MILLIS = 60_000;

    private static final int MAX_SENDERS = 3;

    /** @param accepted the messages that the endpoint had accepted until then */
    public record Moment(long timeMillis, int messageBytes, long accepted, EndpointSettings settings) {}

    public static Refusals add(@Nullable Refusals before, ErrorCode cause, HistoryNote.Client sender, Moment now) {
        return before != null && before.isContinuedBy(cause, now)
                ? new Refusals(cause, before.count + 1, before.sinceMillis, before.sendersWith(describe(sender)), now)
                : new Refusals(cause, 1, now.timeMillis(), List.of(describe(sender)), now);
    }

    private boolean isContinuedBy(ErrorCode nextCause, Moment now) {
        boolean forSpace = cause == ErrorCode.QUEUE_QUOTA_EXCEEDED || cause == ErrorCode.VPN_QUOTA_EXCEEDED;
        return cause == nextCause
                && (now.accepted() == last.accepted()
                        || (forSpace && now.timeMillis() - last.timeMillis() < GAP_MILLIS));
    }

    private List<String> sendersWith(String sender) {
        return senders.size() > MAX_SENDERS || senders.contains(sender)
                ? senders
                : Stream.concat(senders.stream(), Stream.of(senders.size() == MAX_SENDERS ? "others" : sender))
                        .toList();
    }

    private static String describe(HistoryNote.Client sender) {
        if (!sender.name().isEmpty()) {
            return "client '" + HistoryNote.cut(sender.name()) + "'";
        }
        return sender.username().isEmpty() ? "an unnamed client" : "user '" + sender.username() + "'";
    }
}
