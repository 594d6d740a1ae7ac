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
final class AsyncReceive implements Receive, CompletionCallback {
    private final HttpConsumer consumer;
    private final AsyncResponse response;
    private final ResponseMemory unsent;
    private final int max;
    private final long deadlineMillis;
    private final boolean waits;
    private volatile List<Held> answered = List.of();

    private AsyncReceive(HttpConsumer consumer, AsyncResponse response, ReceiveOrder order, long nowMillis) {
        this.consumer = consumer;
        this.response = response;
        this.unsent = new ResponseMemory(consumer.budget());
        this.max = order.max();
        this.deadlineMillis = nowMillis + order.patience().toMillis();
        this.waits = !order.patience().isZero();
    }

    /** Creates a receive, and registers it for the callback that reports whether the response was written. */
    static AsyncReceive of(HttpConsumer consumer, AsyncResponse response, ReceiveOrder order, long nowMillis) {
        AsyncReceive made = new AsyncReceive(consumer, response, order, nowMillis);
        response.register(made);
        return made;
    }

    @Override
    public int max() {
        return max;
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
    public void answer(List<Held> messages) {
        answered = messages;
        byte[] json = unsent.writing(JsonText.writeObject(MessageJson.of(messages)));
        if (!response.resume(ConsumerResource.json(200, json))) {
            consumer.notReached(messages);
        }
    }

    @Override
    public void refuse(BrokerException refusal) {
        response.resume(refusal);
    }

    @Override
    public void onComplete(@Nullable Throwable broken) {
        if (broken != null) {
            consumer.notReached(answered);
        }
    }
}
