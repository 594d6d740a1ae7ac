package io.reprise.broker.model.erasure;

import java.util.List;

/**
 * Selects the messages to erase. At least one criterion must be given, and a message must meet all that are.
 *
 * @param selector a message selector, which sees the message as it was published; or empty
 * @param topicFilter a topic filter, or empty
 * @param msgIds decimal or replication group message ids, or empty. The id of a dead letter or copy stands for its original
 */
public record ErasureCriteria(String selector, String topicFilter, List<String> msgIds) {
    public static final int MAX_MSG_IDS = 10_000;

    public ErasureCriteria {
        msgIds = List.copyOf(msgIds);
    }

    public static ErasureCriteria ofSelector(String selector) {
        return new ErasureCriteria(selector, "", List.of());
    }
}
