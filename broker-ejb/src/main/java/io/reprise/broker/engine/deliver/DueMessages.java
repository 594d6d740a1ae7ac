package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.state.EndpointSummary;
import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The messages of an endpoint that are due and wait for a consumer, at one moment. They include those that a client has not settled,
 * because its buffer can hide a backlog. A message that a bean is processing does not wait, and neither does a delayed or held one.
 *
 * @param firstMsgId the lowest id among them; 0 if there is none
 * @param retrying the failed messages that are not due, because their redelivery delay is running
 */
public record DueMessages(long count, long firstMsgId, int retrying) {
    /** Requires the monitor. */
    static DueMessages of(MessageStateTable messages, EndpointSummary stored) {
        long[] unsettled = messages.claims().idsOutsideBeans();
        long firstMsgId = LongStream.concat(
                        LongStream.of(
                                messages.free().oldest(), messages.buffers().oldest()),
                        LongStream.concat(
                                Arrays.stream(unsettled),
                                messages.undeliverable().inDoubtIds()))
                .filter(msgId -> msgId != FreeMessages.NONE)
                .min()
                .orElse(0);
        int delayed = messages.delays().size();
        long inBeans = messages.claims().size() - unsettled.length;
        long count =
                stored.messages() - inBeans - delayed - messages.undeliverable().heldCount();
        return new DueMessages(
                Math.max(0, count),
                firstMsgId,
                Math.min(delayed, messages.retries().size()));
    }
}
