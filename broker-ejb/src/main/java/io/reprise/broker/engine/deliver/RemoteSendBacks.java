package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * What one remote client may send back, for {@link SendBacks}. It receives from its own buffer, and its acknowledgements can overtake its sends, so the
 * broker does not know the order of its calls. It may therefore send back one message for each that it was given from an endpoint, under any topic. Thread-safe.
 */
final class RemoteSendBacks {
    /** By endpoint id. */
    private final Map<Object, Long> allowances = SendBacks.newSources();

    /** The endpoints and destinations where it has sent more than it was given. Those messages are pushed to it while it goes on sending, so its further sends there answer nothing. */
    private final Map<Object, Boolean> bursts = SendBacks.newSources();

    synchronized void delivered(long endpointId) {
        allowances.merge(endpointId, 1L, Long::sum);
    }

    /** Records a poll or an acknowledgement, which ends its bursts. */
    synchronized void receiving() {
        bursts.clear();
    }

    /** Records a send that goes to these endpoints, and returns whether it is sent back. */
    synchronized boolean sendsBack(TopicName destination, long[] endpointIds) {
        Object source = SendBacks.sourceOf(destination);
        if (bursts.containsKey(source)
                || LongStream.of(endpointIds).noneMatch(id -> allowances.containsKey(id) && !bursts.containsKey(id))) {
            LongStream.of(endpointIds).forEach(id -> bursts.put(id, true));
            // A topic can have more endpoints than are remembered.
            bursts.put(source, true);
            return false;
        }
        for (long id : endpointIds) {
            allowances.computeIfPresent(id, (key, left) -> left == 1 ? null : left - 1);
        }
        return true;
    }
}
