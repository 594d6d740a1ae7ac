package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.replay.RecoveryRisk;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.LongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Finds the requests that can keep a redo from ending. For example, a bean consumes sample 7, sends a request to the queue {@code lookups},
 * and waits on a temporary queue. In the redo it sends that request again. If {@code lookups} is recovered too, the new request waits behind
 * the redo, and the redo waits for the reply.
 *
 * <p>The broker cannot know who sent a request, or whether the consumer that answers writes rows. So it only reports the queue, and the
 * operator may leave it out. It reads a bounded sample of each queue's messages. Blocks on the database.
 */
record AwaitedReplies(VpnCore core) {
    private static final int CONSUMED_SAMPLE = 200;
    private static final int HELD_SAMPLE = 20;
    private static final int MAX_REQUEST_BYTES = 256 << 10;

    /** Names the queues that have answered requests since the point, if another endpoint has work that could have sent them. */
    List<RecoveryRisk> expectedOf(List<RecoveryPlanner.Part> parts) {
        List<RecoveryPlanner.Part> busy =
                parts.stream().filter(part -> part.toRedo() > 0).toList();
        return busy.stream()
                .filter(part -> busy.size() > 1 && isQueue(part.endpoint()))
                .filter(part -> hasRequest(spreadOver(part.consumed().logged())))
                .map(RecoveryPlanner.Part::endpoint)
                .map(queue -> risk(
                        queue,
                        "The messages of " + queue.label() + " include requests with a temporary reply destination."
                                + " If a recovered consumer sends such a request and waits, it gets no reply, because a recovery holds new messages back. "
                                + advice(queue, "recover")))
                .toList();
    }

    /** Explains a wait of the redo by the requests that it holds back; empty if there are none. */
    String describeHeldBy(StoredRecovery recovery) {
        return holdingRequests(recovery)
                .map(queue -> "The recovery holds back a new request on " + queue.label()
                        + ". If a recovered consumer waits for the reply, the recovery cannot end. "
                        + advice(queue, "restore and recover again"))
                .collect(Collectors.joining(" "));
    }

    /** A consumer that has given up waiting can have gone on without its reply, so that the redo has ended nevertheless. */
    List<RecoveryRisk> missedIn(StoredRecovery recovery) {
        return holdingRequests(recovery)
                .map(queue -> risk(
                        queue,
                        "The recovery held back new requests on " + queue.label()
                                + ". If a recovered consumer sent them, it has worked without the replies. "
                                + advice(queue, "restore and recover again")))
                .toList();
    }

    private static RecoveryRisk risk(EndpointConfig queue, String text) {
        return new RecoveryRisk(RecoveryRisk.Kind.UNCONTROLLED_SENDS, queue.label(), text);
    }

    private static String advice(EndpointConfig queue, String action) {
        return "In that case, " + action + " with --without-queue " + queue.name()
                + ", provided that the consumer of that queue writes no rows.";
    }

    private static boolean isQueue(EndpointConfig endpoint) {
        return endpoint.kind() == EndpointKind.QUEUE;
    }

    private static Set<Long> spreadOver(Roaring64Bitmap msgIds) {
        long step = (msgIds.getLongCardinality() + CONSUMED_SAMPLE - 1) / CONSUMED_SAMPLE;
        Set<Long> sample = new TreeSet<>();
        LongIterator ids = msgIds.getLongIterator();
        for (long position = 0; ids.hasNext(); position++) {
            long msgId = ids.next();
            if (position % step == 0) {
                sample.add(msgId);
            }
        }
        return sample;
    }

    private Stream<EndpointConfig> holdingRequests(StoredRecovery recovery) {
        return new RecoveryCheck(core, recovery)
                .endpoints().stream()
                        .map(EndpointDispatch::config)
                        .filter(endpoint -> isQueue(endpoint) && holdsRequest(endpoint, recovery.timeMillis()));
    }

    /** The state of a recovery must be readable while the database is unavailable. */
    private boolean holdsRequest(EndpointConfig queue, long sinceMillis) {
        try {
            long fromMsgId = log().firstMsgIdAtOrAfter(sinceMillis);
            return fromMsgId != 0
                    && hasRequest(core.callOnCommitter(state -> firstWaiting(state.endpoint(queue.id()), fromMsgId)));
        } catch (StoreUnavailableException e) {
            return false;
        }
    }

    private static Set<Long> firstWaiting(@Nullable EndpointState queue, long fromMsgId) {
        Set<Long> msgIds = new TreeSet<>();
        long next = fromMsgId;
        while (queue != null && next != Long.MAX_VALUE && msgIds.size() < HELD_SAMPLE) {
            next = queue.forEachPublished(next, next, msgIds::add);
        }
        return msgIds;
    }

    private boolean hasRequest(Set<Long> msgIds) {
        return log().slots(msgIds, lost -> {}).values().stream()
                .filter(slot -> slot.sizeBytes() <= MAX_REQUEST_BYTES && !slot.isErased())
                .anyMatch(slot -> isRequest(slot.msgId()));
    }

    private boolean isRequest(long msgId) {
        try {
            return Optional.ofNullable(core.reader().readSingle(msgId))
                    .map(stored -> MessageCodec.decode(stored.content()).replyTo())
                    .filter(TopicName::isTemporaryDestination)
                    .isPresent();
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.CORRUPT_BODY) {
                throw e;
            }
            return false;
        }
    }

    private LogReader log() {
        return new LogReader(core.store(), core.entries());
    }
}
