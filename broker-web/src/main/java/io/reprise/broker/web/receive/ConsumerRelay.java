package io.reprise.broker.web.receive;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.web.json.JsonText;
import jakarta.ws.rs.DELETE;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/** Answers the calls that other nodes relay to this node's consumers; see {@link RelayedConsumer}. */
record ConsumerRelay(HttpConsumers consumers, RoutingSpi routing) {
    static final String TOPIC = "http-consumers";

    enum Action {
        DELETE,
        RECEIVE,
        WITHDRAW,
        LIST,
        SETTLE
    }

    static WireWriter header(ConsumerKey key, Action action) {
        WireWriter out = new WireWriter(128);
        List.of(key.vpn(), key.kind().name(), key.endpoint(), key.id(), key.user(), action.name())
                .forEach(out::writeString);
        return out;
    }

    static List<String> readTokens(WireReader in) {
        List<String> tokens = new ArrayList<>();
        while (in.hasMore()) {
            tokens.add(in.readString());
        }
        return tokens;
    }

    CompletableFuture<byte[]> handle(byte[] frame) {
        CompletableFuture<byte[]> result = new CompletableFuture<>();
        try {
            consumers.executor().execute(() -> {
                try {
                    run(new WireReader(frame), result);
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(
                    new BrokerException(ErrorCode.NOT_FOUND, "The consumer's node has stopped", e));
        }
        return result;
    }

    private void run(WireReader in, CompletableFuture<byte[]> result) {
        ConsumerKey key = new ConsumerKey(
                in.readString(),
                EndpointKind.valueOf(in.readString()),
                in.readString(),
                in.readString(),
                in.readString());
        LocalConsumer consumer = new LocalConsumer(consumers, routing, key);
        switch (Action.valueOf(in.readString())) {
            case RECEIVE ->
                consumers
                        .get(key)
                        .receive(new RelayedReceive(
                                in.readVarInt(), consumers.clock().millis(), in.readVarLong(), result));
            case LIST -> result.complete(consumer.unsettled());
            case SETTLE -> result.complete(consumer.settle(readSettlements(in)));
            case WITHDRAW -> {
                withdraw(consumers.get(key), Set.copyOf(readTokens(in)));
                result.complete(new byte[0]);
            }
            case DELETE -> {
                consumer.delete();
                result.complete(new byte[0]);
            }
        }
    }

    private static void withdraw(HttpConsumer consumer, Set<String> tokens) {
        consumer.releaseUndelivered(consumer.unsettled().all().stream()
                .filter(message -> tokens.contains(message.token()))
                .toList());
    }

    private static SettleRequest readSettlements(WireReader in) {
        Map<String, Settlement> settlements = new LinkedHashMap<>();
        while (in.hasMore()) {
            settlements.put(in.readString(), Settlement.valueOf(in.readString()));
        }
        return new SettleRequest(settlements);
    }

    private record RelayedReceive(int maxMessages, long startMillis, long waitMillis, CompletableFuture<byte[]> result)
            implements PendingReceive {
        @Override
        public long deadlineMillis() {
            return startMillis + waitMillis;
        }

        @Override
        public boolean waits() {
            return waitMillis > 0;
        }

        @Override
        public void respond(List<UnsettledMessage> messages) {
            byte[] json = JsonText.writeObject(MessageJson.of(messages));
            WireWriter out = new WireWriter(json.length + 16 * messages.size()).writeBytes(json);
            messages.forEach(message -> out.writeString(message.token()));
            result.complete(out.toByteArray());
        }

        @Override
        public void fail(BrokerException refusal) {
            result.completeExceptionally(refusal);
        }
    }
}
