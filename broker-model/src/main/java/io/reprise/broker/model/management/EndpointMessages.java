package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Administrative operations on the messages of one endpoint. Thread-safe.
 *
 * <p>A bulk operation covers the messages present at the time of the call, in atomic batches of at most 1,000. If the
 * database fails part-way, the completed batches stay applied and the call throws.
 *
 * <p>Every call throws {@link io.reprise.broker.model.error.BrokerException} {@code NOT_FOUND} if the endpoint does not
 * exist. An invalid selector causes {@code INVALID_SELECTOR} before anything changes. An empty selector matches all
 * messages. Selectors may use the dead-letter properties.
 */
public interface EndpointMessages {
    /**
     * Returns a page of messages in id order.
     *
     * @param msgId the exclusive lower bound; 0 for the first page
     * @param limit 1–1,000; a shorter result is the last page
     */
    @Forwarded(QUERY)
    List<MessageView> after(long msgId, int limit);

    @Forwarded(QUERY)
    Optional<MessageView> message(long msgId);

    /** Reads a message's properties and body without delivering it; empty if it is not on the endpoint. */
    @Forwarded(QUERY)
    Optional<Message> content(long msgId);

    /** Returns the next matching messages in id order, including those in flight. It reads the content of each one that it examines. */
    @Forwarded(QUERY)
    MessageMatches search(MessageSearch search);

    /** Returns the number of messages on the endpoint. */
    @Forwarded(QUERY)
    long count();

    /** Moves matching dead messages back to their sources, restarting their delivery count and time to live. */
    @Forwarded(CHANGE)
    RetryResult retry(String selector);

    /**
     * Retries one dead message.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or {@code NOT_ALLOWED} with the reason
     *     why it cannot be retried
     */
    @Forwarded(CHANGE)
    void retryOne(long msgId);

    /**
     * Replaces a dead letter with a new message on its source endpoint, in one commit, and returns the new id. The message has the given body,
     * the original's headers and properties, and the original's {@code replicationGroupMsgId} in the property {@code RepriseEditedFrom}.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_ALLOWED} if the original is not UTF-8 text, or cannot be retried
     */
    @Forwarded(CHANGE)
    long editAndRetry(long msgId, String text);

    /** Retries the dead letters of a {@link DeadLetterGroup}. */
    @Forwarded(CHANGE)
    RetryResult retryGroup(String groupId);

    /**
     * Takes one message off the endpoint, even while it is being redelivered. If a consumer has it, the action takes effect when that
     * attempt ends without an acknowledgement, and the message is not delivered again. A pending action is kept in memory: a restart, a
     * failover or the start or failure of a replay cancels it, and a later action replaces it.
     *
     * @param wait how long to wait for a running attempt, before returning {@link ActionOutcome#PENDING}
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} for the message or the target, {@code NOT_ALLOWED} with the
     *     reason, or the error with which the target of a move rejects the message
     */
    @Forwarded(CHANGE)
    ActionOutcome act(long msgId, MessageAction action, Duration wait);

    /**
     * Like {@link #delete} or {@link #deadLetter}, and also {@linkplain #act acts} on matching messages in flight that have failed before.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_SUPPORTED} for a move
     */
    @Forwarded(CHANGE)
    ActionCounts actOnAll(String selector, MessageAction action, Duration wait);

    /**
     * Counts the matching dead letters by line, and lists the 1,000 largest lines. If the filter names a line or a text, it counts by text, and
     * lists the five most frequent. The broker reads each message's cause once. If the time limit ends that early, the result says so, and the
     * next call continues. With a time limit of zero, a count by text has only the messages that earlier calls have read.
     */
    @Forwarded(QUERY)
    DeadLetterCounts countDeadLetters(DeadLetterFilter filter, Duration timeLimit);

    /** Returns the exact number of matching messages, however long that takes. */
    @Forwarded(QUERY)
    long countMatching(DeadLetterFilter filter);

    /**
     * Like {@link #search}, among the messages that match a filter, and in either order. While the causes of dead letters are still being
     * read, a page can time out without examining a message.
     */
    @Forwarded(QUERY)
    MessageMatches find(DeadLetterFilter filter, MessageSearch search, boolean newestFirst);

    /**
     * Finds the dead letters that are the same published message from the same endpoint, as after a replay that failed again.
     *
     * @return by the id of each given message that has a twin anywhere on the queue, the id of its oldest twin
     */
    @Forwarded(QUERY)
    Map<Long, Long> twinsOf(List<Long> msgIds);

    /** Like {@link #retry}, for a selection. */
    @Forwarded(CHANGE)
    RetryResult retrySelected(MessageSelection selection);

    /** Like {@link #actOnAll}, for a selection. */
    @Forwarded(CHANGE)
    ActionCounts actOnSelected(MessageSelection selection, MessageAction action, Duration wait);

    /** Removes the matching messages that are not in flight, and returns the number removed. */
    @Forwarded(CHANGE)
    long delete(String selector);

    /**
     * Removes one message.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}; {@code NOT_ALLOWED} if it is in flight
     */
    @Forwarded(CHANGE)
    void deleteOne(long msgId);

    /**
     * Moves the matching messages that are not in flight to the endpoint's dead message queue, and returns the number
     * moved. A message stays if that queue has no room for it, or if it is ineligible for dead-lettering.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_ALLOWED} if the endpoint has no dead message
     *     queue
     */
    @Forwarded(CHANGE)
    long deadLetter(String selector);

    /**
     * Copies a message from a queue to the end of this endpoint. The copy is a new, undelivered message, and the
     * original stays on its queue.
     *
     * @param queue the source queue, which may be this endpoint
     * @param id the message's id, as shown by {@link MessageView}
     * @return the id of the copy on this endpoint
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} for the queue or the message, {@code INVALID_PARAMETER} for
     *     an id with a foreign prefix, or the error with which this endpoint rejects the copy
     */
    @Forwarded(CHANGE)
    long copyFrom(String queue, ReplicationGroupMsgId id);

    /** Makes all delayed messages available now, and returns their number. */
    @Forwarded(CHANGE)
    long releaseDelayed();

    /**
     * Makes one delayed message available now.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}; {@code NOT_ALLOWED} if it is not delayed
     */
    @Forwarded(CHANGE)
    void releaseOne(long msgId);
}
