package io.reprise.broker.engine.cluster.link;

import io.reprise.broker.engine.cluster.NotExecutedException;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The requests that one end of a link has queued, until they are answered. Thread-safe. */
final class SentRequests {
    private final Outbox outbox;
    private final Map<Long, CompletableFuture<WireReader>> open = new LinkedHashMap<>();
    private long last;
    private @Nullable String endReason;

    SentRequests(Outbox outbox) {
        this.outbox = outbox;
    }

    synchronized CompletableFuture<WireReader> add(ServiceId service, byte[] body) {
        if (endReason != null) {
            return CompletableFuture.failedFuture(new NotExecutedException(endReason));
        }
        CompletableFuture<WireReader> answer = new CompletableFuture<>();
        open.put(++last, answer);
        outbox.add(new Frame(Frame.Kind.REQUEST, service, last, body));
        return answer;
    }

    void answered(Frame frame) {
        WireReader in = new WireReader(frame.body());
        BrokerException failure = frame.kind() == Frame.Kind.ANSWER ? null : failure(frame.kind(), in);
        CompletableFuture<WireReader> answer;
        synchronized (this) {
            answer = open.remove(frame.request());
        }
        if (answer == null) {
            throw new MalformedWireException("answer to unknown request " + frame.request());
        } else if (failure == null) {
            answer.complete(in);
        } else {
            answer.completeExceptionally(failure);
        }
    }

    private static BrokerException failure(Frame.Kind kind, WireReader in) {
        BrokerException failure = ReceivedRequests.FAILURES.read(in);
        return kind == Frame.Kind.FAILURE ? failure : new NotExecutedException(String.valueOf(failure.getMessage()));
    }

    /** Refuses further requests. */
    synchronized void close(String reason) {
        endReason = reason;
    }

    /** Fails the open requests. Those up to {@code lastReached} get an unknown outcome, and later ones count as not executed. */
    void failAll(long lastReached, String reason) {
        Map<Long, CompletableFuture<WireReader>> all;
        synchronized (this) {
            all = new LinkedHashMap<>(open);
            open.clear();
        }
        all.forEach((number, answer) -> answer.completeExceptionally(
                number <= lastReached
                        ? new BrokerException(ErrorCode.OUTCOME_UNKNOWN, reason)
                        : new NotExecutedException(reason)));
    }
}
