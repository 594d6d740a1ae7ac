package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.undertow.ResponseMemory;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.CompletionCallback;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A long-poll request that waits without holding a thread. Messages that cannot be written to the client are returned
 * to the consumer as not received. Completed by one thread.
 */
final class AsyncReceive implements PendingReceive, CompletionCallback {
    private final HttpConsumer consumer;
    private final AsyncResponse response;
    private final ResponseMemory responseMemory;
    private final int maxMessages;
    private final long deadlineMillis;
    private final boolean waits;
    private volatile List<UnsettledMessage> sentMessages = List.of();

    private AsyncReceive(HttpConsumer consumer, AsyncResponse response, ReceiveRequest request, long nowMillis) {
        this.consumer = consumer;
        this.response = response;
        this.responseMemory = new ResponseMemory(consumer.budget());
        this.maxMessages = request.max();
        this.deadlineMillis = nowMillis + request.maxWait().toMillis();
        this.waits = !request.maxWait().isZero();
    }

    /** Creates a receive, and registers it for the callback that reports whether the response was written. */
    static AsyncReceive of(HttpConsumer consumer, AsyncResponse response, ReceiveRequest request, long nowMillis) {
        AsyncReceive receive = new AsyncReceive(consumer, response, request, nowMillis);
        response.register(receive);
        return receive;
    }

    @Override
    public int maxMessages() {
        return maxMessages;
    }

    @Override
    public long deadlineMillis() {
        return deadlineMillis;
    }

    @Override
    public boolean waits() {
        return waits;
    }

    @Override
    public void respond(List<UnsettledMessage> messages) {
        sentMessages = messages;
        byte[] json = responseMemory.chargeBody(JsonText.writeObject(MessageJson.of(messages)));
        if (!response.resume(ConsumerResource.json(json))) {
            consumer.releaseUndelivered(messages);
        }
    }

    @Override
    public void fail(BrokerException error) {
        response.resume(error);
    }

    @Override
    public void onComplete(@Nullable Throwable failure) {
        if (failure != null) {
            consumer.releaseUndelivered(sentMessages);
        }
    }
}
