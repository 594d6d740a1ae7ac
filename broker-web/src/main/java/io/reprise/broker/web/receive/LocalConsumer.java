package io.reprise.broker.web.receive;

import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.web.json.JsonText;
import jakarta.ws.rs.container.AsyncResponse;
import java.util.LinkedHashMap;
import java.util.Map;

record LocalConsumer(HttpConsumers consumers, RoutingSpi routing, ConsumerKey key) implements ConsumerHandle {
    @Override
    public void delete() {
        consumers.delete(key);
    }

    @Override
    public void receive(ReceiveRequest request, AsyncResponse response) {
        HttpConsumer consumer = consumers.get(key);
        consumer.receive(
                AsyncReceive.of(consumer, response, request, consumers.clock().millis()));
    }

    @Override
    public byte[] unsettled() {
        HttpConsumer consumer = consumers.get(key);
        consumer.beginCall();
        consumer.endCall();
        return JsonText.writeObject(MessageJson.of(consumer.unsettled().all()));
    }

    @Override
    public byte[] settle(SettleRequest request) {
        HttpConsumer consumer = consumers.get(key);
        consumer.beginCall();
        try {
            Map<String, Object> outcomes = new LinkedHashMap<>();
            new SettleOperation(routing.connect(Caller.management(key.vpn())), consumer)
                    .run(request)
                    .forEach((token, outcome) -> outcomes.put(token, outcome.text()));
            return JsonText.writeObject(Map.of("settlements", outcomes));
        } finally {
            consumer.endCall();
        }
    }
}
