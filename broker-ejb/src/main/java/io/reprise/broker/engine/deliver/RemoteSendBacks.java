package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.topic.TopicName;
import java.util.Map;

/**
 * What one remote client may send back, for {@link SendBacks}. It receives from its own buffer, and its acknowledgements can overtake its sends, so the
 * broker does not know the order of its calls. It may therefore send back one message for each that it was given from a queue or topic. Thread-safe.
 */
final class RemoteSendBacks {
    private final Map<Object, Long> allowances = SendBacks.newSources();

    /** Where it has sent more than it was given. Those messages are pushed to it while it goes on sending, so its further sends there answer nothing. */
    private final Map<Object, Boolean> bursts = SendBacks.newSources();

    synchronized void delivered(String endpoint, TopicName topic) {
        allowances.merge(endpoint, 1L, Long::sum);
        if (!topic.isQueueTopic()) {
            allowances.merge(topic, 1L, Long::sum);
        }
    }

    /** Records a poll or an acknowledgement, which ends its bursts. */
    synchronized void receiving() {
        bursts.clear();
    }

    /** Records a send, and returns whether it is sent back. */
    synchronized boolean sendsBack(TopicName destination) {
        Object source = SendBacks.sourceOf(destination);
        if (bursts.containsKey(source) || !allowances.containsKey(source)) {
            bursts.put(source, true);
            return false;
        }
        allowances.computeIfPresent(source, (key, left) -> left == 1 ? null : left - 1);
        return true;
    }
}
