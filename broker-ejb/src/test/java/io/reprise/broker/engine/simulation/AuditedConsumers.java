package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The consumers of an audited trace, with their unsettled deliveries. */
final class AuditedConsumers {
    record Unsettled(Client client, Delivery delivery, AuditedMessage message, AuditedEndpoint endpoint) {
        /** Notes until when the failure may pause its consumer. */
        void failed() {
            endpoint.pausedUntilMillis.merge(
                    client.slot,
                    client.binding.endpoint.ledger.nowMillis() + FailRepeatedly.pauseMillis(delivery.deliveryCount()),
                    Math::max);
        }
    }

    private final Map<Client, AuditedEndpoint> endpoints = new HashMap<>();
    private final List<Unsettled> unsettled = new ArrayList<>();

    void bind(World world, ConsumerSteps.Bind request, AuditedEndpoint endpoint) {
        EndpointConfig config = endpoint.config;
        TestClient caller = world.connect(request.node(), request.restricted());
        ConsumerFlow flow = caller.bind(request.toRequest(config.kind(), ""));
        EndpointLedger settings = new EndpointLedger(world.ledger, config.name(), config.settings(), List.of());
        Client client;
        try {
            client = Client.open(request.slot(), new Binding(request, settings, caller.vpn(), flow, ""));
        } catch (BrokerException refusal) {
            // As the listeners do. An open flow would remain the active consumer of an exclusive endpoint.
            flow.close();
            throw refusal;
        }
        endpoints.put(client, endpoint);
        world.clients.put(client.slot, client);
        client.addCredit(request.credit());
    }

    void close(World world, Client client) {
        client.close();
        client.binding.close();
        world.clients.remove(client.slot);
        endpoints.remove(client);
        take(client, Integer.MAX_VALUE).forEach(Unsettled::failed);
    }

    /** Returns a consumer's oldest deliveries, which the caller must settle. */
    List<Unsettled> take(Client client, int count) {
        List<Unsettled> oldest = unsettled.stream()
                .filter(open -> open.client == client)
                .limit(count)
                .toList();
        unsettled.removeAll(oldest);
        return oldest;
    }

    boolean haveDeliveries() {
        return !unsettled.isEmpty();
    }

    /** Checks that each new delivery is of an intact message that its endpoint still had. */
    void receive(World world) {
        world.audit.catchUp();
        for (Client client : world.clients.values()) {
            for (Delivery delivery = client.nextArrival(); delivery != null; delivery = client.nextArrival()) {
                AuditedMessage message = endpoints.get(client).find(delivery.replay(), delivery.msgId());
                Violation.check(
                        message.leftStep >= world.ledger.step(), "unexpected delivery", "%s got %s", client, message);
                Violation.check(
                        message.leftStep == world.ledger.step()
                                || Arrays.equals(delivery.message().body(), message.sent.body()),
                        "wrong content",
                        "%s",
                        message);
                Violation.check(
                        endpoints.get(client).deliveringStep == world.ledger.step(),
                        "delivered during a pause",
                        "%s got %s",
                        client,
                        message);
                message.deliveries++;
                unsettled.add(new Unsettled(client, delivery, message, endpoints.get(client)));
            }
        }
    }

    /** Checks that messages do not wait while nothing is in progress, and every consumer would take any of them. */
    void checkProgress(World world, AuditedEndpoint endpoint) {
        List<Client> clients = world.clients.values().stream()
                .filter(client -> endpoints.get(client) == endpoint)
                .toList();
        if (!clients.isEmpty()
                && clients.stream().allMatch(this::takesAnything)
                && !world.audit.pauses.isPaused(endpoint)
                && world.audit.branches.isEmpty()) {
            List<MessageView> listing = endpoint.on(world.monitor()).after(0, 1_000);
            Violation.check(
                    listing.isEmpty()
                            || listing.stream()
                                    .anyMatch(view ->
                                            view.state() == MessageState.DELAYED || view.state() == MessageState.HELD),
                    "no progress",
                    "%s wait for %s on %s",
                    clients,
                    endpoint.visible(),
                    endpoint);
        }
    }

    private boolean takesAnything(Client client) {
        boolean mayReadAllTopics =
                !client.binding.request.restricted() || client.binding.endpoint.kind() == EndpointKind.QUEUE;
        return client.credit > 0
                && mayReadAllTopics
                && !Progress.mayBePausedAfterFailure(client, endpoints.get(client).pausedUntilMillis)
                && client.binding.request.selection() == Selection.ALL
                && client.binding.flow.end().isEmpty()
                && unsettled.stream().noneMatch(open -> open.client == client);
    }
}
