package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Steps that consumers perform. A consumer is addressed by its slot. */
final class ConsumerSteps {
    private ConsumerSteps() {}

    record Bind(
            int slot, String endpoint, Client.Kind kind, Selection selection, int credit, int node, boolean restricted)
            implements Step {
        static Bind draw(RandomChoices choices) {
            return draw(choices, choices.slot());
        }

        static Bind draw(RandomChoices choices, int slot) {
            return new Bind(
                    slot,
                    choices.anyEndpoint(),
                    choices.sometimes("links", 25) ? Client.Kind.REMOTE : choices.pick(Client.Kind.values()),
                    choices.sometimes("selectors", 60) ? choices.pick(Selection.values()) : Selection.ALL,
                    choices.pick(0, 1, 1, 3, 20),
                    choices.node(),
                    choices.restricted());
        }

        @Override
        public void apply(World world) {
            apply(
                    world,
                    kind == Client.Kind.REMOTE ? "" : slot + " in step " + world.ledger.step(),
                    binding -> Client.open(slot, binding));
        }

        /** @param clientSession see {@link BindRequest#clientSession} */
        void apply(World world, String clientSession, Function<Binding, Client> session) {
            world.ledger
                    .endpoint(endpoint)
                    .filter(target -> !world.clients.containsKey(slot))
                    .filter(target -> selection == Selection.ALL || !target.isPartitioned())
                    .ifPresent(target -> bind(world, target, clientSession, session));
        }

        /** The first slot stands for a bean with {@code maxSession=1}. */
        boolean isSerialBean() {
            return slot == 0 && kind != Client.Kind.REMOTE;
        }

        BindRequest toRequest(EndpointKind endpointKind, String clientSession) {
            BindRequest request = new BindRequest(
                    endpointKind,
                    endpoint,
                    "consumer " + slot,
                    selection.text,
                    Prefetch.INHERIT,
                    RedeliveryOverride.NONE,
                    List.of(),
                    clientSession);
            return isSerialBean() ? request.asSerialBean() : request;
        }

        private void bind(World world, EndpointLedger target, String clientSession, Function<Binding, Client> session) {
            boolean allowed = target.settings.egressEnabled() && (!restricted || Binding.isPermitted(target));
            TestClient caller = world.connect(node, restricted);

            ConsumerFlow flow;
            try {
                flow = caller.bind(toRequest(target.kind(), clientSession));
            } catch (BrokerException e) {
                Violation.check(!allowed, "refused bind", "%s", e.getMessage());
                return;
            }
            Violation.check(allowed, "forbidden bind", "%s was accepted", this);
            Binding binding = new Binding(this, target, caller.vpn(), flow, clientSession);
            target.bindings.add(binding);
            add(world, session.apply(binding), credit);
        }
    }

    private static void add(World world, Client client, int credit) {
        client.binding.clients.add(client);
        client.binding.sessionsOpened++;
        world.clients.put(client.slot, client);
        client.addCredit(credit);
    }

    /** Closes a consumer and binds another in the same client session, which does not wait for the first one's deliveries. */
    record Replace(int slot, int newSlot) implements Step {
        static Replace draw(RandomChoices choices) {
            return new Replace(choices.slot(), choices.below(RandomChoices.CONSUMER_SLOTS));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                Binding old = client.binding;
                if (!client.isRemote() && old.endpoint.isExclusive() && !world.clients.containsKey(newSlot)) {
                    old.close();
                    Bind same = old.request;
                    new Bind(newSlot, same.endpoint, same.kind, same.selection, 3, same.node, same.restricted)
                            .apply(world, old.clientSession, binding -> Client.open(newSlot, binding));
                }
            });
        }
    }

    /** Opens another session on a consumer's flow, as a bean with {@code maxSession} above 1 does. */
    record AddSession(int slot, int existingSlot) implements Step {
        static AddSession draw(RandomChoices choices) {
            return new AddSession(choices.slot(), choices.slot());
        }

        @Override
        public void apply(World world) {
            world.onClient(existingSlot, other -> {
                if (other.binding.open && !other.isRemote() && !world.clients.containsKey(slot)) {
                    add(world, Client.open(slot, other.binding), 1);
                }
            });
        }
    }

    /** Asks for more messages. 0 revokes the credit. */
    record Credit(int slot, int messages) implements Step {
        static Credit draw(RandomChoices choices) {
            return new Credit(choices.slot(), choices.pick(0, 1, 1, 1, 2, 5, 20));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, messages == 0 ? Client::revokeCredit : client -> client.addCredit(messages));
        }
    }

    /** Settles one delivery, counted from the oldest, or a whole batch. */
    record Settle(int slot, int index, Outcome outcome) implements Step {
        static Settle draw(RandomChoices choices) {
            return new Settle(
                    choices.slot(),
                    choices.pick(0, 0, 0, 1, 2),
                    choices.pick(
                            Outcome.ACCEPT,
                            Outcome.ACCEPT,
                            Outcome.FAIL,
                            Outcome.FAIL,
                            Outcome.FAIL,
                            Outcome.RELEASE,
                            Outcome.REJECT));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                if (client instanceof BatchingClient && outcome == Outcome.ACCEPT) {
                    // One commit, because a replay could fail between two and void the rest of the batch.
                    new SendSteps.Commit(slot, 1, List.of()).apply(world);
                } else if (client instanceof BatchingClient) {
                    settle(client, client.oldest(1), outcome);
                } else if (!client.unsettledDeliveries.isEmpty()) {
                    settle(
                            client,
                            List.of(client.unsettledDeliveries.get(index % client.unsettledDeliveries.size())),
                            outcome);
                }
            });
        }
    }

    static void settle(Client client, List<OpenDelivery> deliveries, Outcome outcome) {
        for (OpenDelivery held : deliveries) {
            if (outcome == Outcome.REJECT && client instanceof BatchingClient && !held.isVoid()) {
                held.announceRejection();
            }
            client.settle(held.delivery, outcome).await().orThrow();
            switch (outcome) {
                case ACCEPT -> held.acknowledged();
                case RELEASE -> held.released();
                case FAIL -> held.failed();
                case REJECT -> held.rejected();
            }
        }
    }

    /**
     * Browses an endpoint. The browser must see only messages that the ledger expects, none before its first delivery
     * time or after its expiry, and must change nothing.
     */
    record BrowseAll(String name, Selection selection, int node) implements Step {
        static BrowseAll draw(RandomChoices choices) {
            return new BrowseAll(choices.anyEndpoint(), choices.pick(Selection.values()), choices.node());
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(endpoint -> {
                Browse browse = world.connect(node, false).browse(endpoint.kind(), name, selection.text);
                List<Long> shown = Stream.generate(browse::next)
                        .takeWhile(Objects::nonNull)
                        .map(StoredMessage::msgId)
                        .toList();
                List<ExpectedCopy> selected = endpoint.copies.stream()
                        .filter(copy -> !copy.awaitsReplay() && selection.selects(copy))
                        .toList();
                Violation.check(
                        shown.stream().allMatch(id -> selected.stream().anyMatch(copy -> copy.msgId == id))
                                && selected.stream()
                                        .filter(ExpectedCopy::isAvailable)
                                        .allMatch(copy -> shown.contains(copy.msgId)),
                        "browse",
                        "shows the ids %s for %s",
                        shown,
                        selected);
                selected.stream().filter(copy -> shown.contains(copy.msgId)).forEach(copy -> {
                    Violation.check(
                            copy.maxAttempts > 0 || copy.notBeforeMillis <= world.ledger.nowMillis(),
                            "browsed early",
                            "%s",
                            copy);
                    Violation.check(!copy.isExpired(), "browsed after expiry", "%s", copy);
                });
            });
        }
    }

    enum StopMode {
        /** The flow closes while its sessions finish their deliveries, as when a bean is paused. */
        UNBIND,
        /** The session closes, and then the flow if it has no other. */
        CLOSE,
        /** A remote consumer loses its connection, with all its links. Any other closes its flow before its session. */
        LOSE
    }

    record Stop(int slot, StopMode mode) implements Step {
        static Stop draw(RandomChoices choices) {
            return new Stop(choices.slot(), choices.pick(StopMode.values()));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                if (mode != StopMode.CLOSE && !client.isRemote()) {
                    client.binding.close();
                }
                if (mode == StopMode.LOSE && client instanceof RemoteClient remote) {
                    remote.connection.lose(List.of()).forEach(link -> close(world, link));
                } else if (mode != StopMode.UNBIND || client.unsettledDeliveries.isEmpty() || client.isRemote()) {
                    close(world, client);
                }
            });
        }
    }

    static void close(World world, Client client) {
        client.close();
        List.copyOf(client.unsettledDeliveries).forEach(client::closedWith);
        world.clients.remove(client.slot);
        Binding binding = client.binding;
        binding.clients.remove(client);
        if (binding.clients.isEmpty()) {
            binding.close();
            binding.endpoint.bindings.remove(binding);
        }
    }
}
