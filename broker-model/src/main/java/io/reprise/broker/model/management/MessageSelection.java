package io.reprise.broker.model.management;

/**
 * The messages that a bulk action takes. A message must meet all the conditions.
 *
 * @param selector a message selector; empty for all messages
 * @param deadLetters their source or {@link DeadLetterGroup}; {@link DeadLetterFilter#NONE} for all messages
 * @param throughMsgId the highest id to take, which spares the messages that arrived after a count; {@link Long#MAX_VALUE} for no limit
 */
public record MessageSelection(String selector, DeadLetterFilter deadLetters, long throughMsgId) {
    /** @param groupId the id of a {@link DeadLetterGroup}; empty for all messages */
    public MessageSelection(String selector, String groupId, long throughMsgId) {
        this(selector, new DeadLetterFilter("", groupId), throughMsgId);
    }
}
