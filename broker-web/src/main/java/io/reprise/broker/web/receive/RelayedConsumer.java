package io.reprise.broker.web.receive;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.Cluster;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.undertow.ResponseMemory;
import jakarta.ws.rs.container.AsyncResponse;
import jakarta.ws.rs.container.CompletionCallback;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** A consumer on another node, whose {@link ConsumerRelay} checks that it belongs to the user that this node authenticated. */
record RelayedConsumer(Cluster.Calls calls, String node, ConsumerKey key, Executor executor, MemoryBudget budget)
        implements ConsumerHandle {
    @Override
    public void delete() {
        call(frame(ConsumerRelay.Action.DELETE));
    }

    @Override
    public byte[] unsettled() {
        return call(frame(ConsumerRelay.Action.LIST));
    }

    @Override
    public byte[] settle(SettleRequest request) {
        WireWriter frame = frame(ConsumerRelay.Action.SETTLE);
        request.settlements()
                .forEach((token, settlement) -> frame.writeString(token).writeString(settlement.name()));
        return call(frame);
    }

    @Override
    public void receive(ReceiveRequest request, AsyncResponse response) {
        UnsentMessages unsent = new UnsentMessages(this);
        response.register(unsent);
        ResponseMemory memory = new ResponseMemory(budget);
        WireWriter frame = frame(ConsumerRelay.Action.RECEIVE)
                .writeVarInt(request.max())
                .writeVarLong(request.maxWait().toMillis());
        var unused = request(frame)
                .thenAcceptAsync(answer -> respond(new WireReader(answer), response, unsent, memory), executor)
                .exceptionallyAsync(
                        failure -> {
                            response.resume(explain(failure));
                            return null;
                        },
                        executor);
    }

    private static void respond(
            WireReader answer, AsyncResponse response, UnsentMessages unsent, ResponseMemory memory) {
        byte[] json = answer.readBytes();
        unsent.tokens = ConsumerRelay.readTokens(answer);
        if (!response.resume(ConsumerResource.json(memory.chargeBody(json)))) {
            unsent.withdraw();
        }
    }

    private WireWriter frame(ConsumerRelay.Action action) {
        return ConsumerRelay.header(key, action);
    }

    private CompletableFuture<byte[]> request(WireWriter frame) {
        return calls.request(node, ConsumerRelay.TOPIC, frame.toByteArray());
    }

    private byte[] call(WireWriter frame) {
        try {
            return request(frame).join();
        } catch (CompletionException e) {
            throw explain(e);
        }
    }

    private BrokerException explain(Throwable failure) {
        if (failure.getCause() instanceof BrokerException refusal) {
            return refusal.code() == ErrorCode.NOT_FOUND ? HttpConsumers.notFound(key) : refusal;
        }
        return new BrokerException(ErrorCode.INTERNAL_ERROR, "Cannot relay the call to node '" + node + "'", failure);
    }

    /** Returns the messages of a response that could not be written, without counting an attempt. */
    private static final class UnsentMessages implements CompletionCallback {
        private final RelayedConsumer consumer;
        private volatile List<String> tokens = List.of();

        UnsentMessages(RelayedConsumer consumer) {
            this.consumer = consumer;
        }

        @Override
        public void onComplete(@Nullable Throwable failure) {
            if (failure != null) {
                withdraw();
            }
        }

        void withdraw() {
            WireWriter frame = consumer.frame(ConsumerRelay.Action.WITHDRAW);
            tokens.forEach(frame::writeString);
            // If this fails, the messages return when the consumer ends.
            var unused = consumer.request(frame);
        }
    }
}
