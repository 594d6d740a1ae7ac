package io.reprise.broker.model.management;

/**
 * The messages that a bulk action takes. A message must meet all three conditions.
 *
 * @param selector a message selector; empty for all messages
 * @param groupId the id of a {@link DeadLetterGroup}; empty for all messages
 * @param throughMsgId the highest id to take, which spares the messages that arrived after a count; {@link Long#MAX_VALUE} for no limit
 */
public record MessageSelection(String selector, String groupId, long throughMsgId) {}
