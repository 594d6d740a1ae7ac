package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.consumer.Outcome;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Steps that consumers perform. A consumer is addressed by its slot. */
final class ConsumerSteps {
    private ConsumerSteps() {}

    record Bind(
            int slot, String endpoint, Client.Kind kind, Selection selection, int credit, int node, boolean restricted)
            implements Step {
        static Bind draw(Dice dice) {
            return draw(dice, dice.slot());
        }

        static Bind draw(Dice dice, int slot) {
            return new Bind(
                    slot,
                    dice.anyEndpoint(),
                    dice.pick(Client.Kind.values()),
                    dice.sometimes("selectors", 60) ? dice.pick(Selection.values()) : Selection.ALL,
                    dice.pick(0, 1, 1, 3, 20),
                    dice.node(),
                    dice.restricted());
        }

        @Override
        public void apply(World world) {
            world.ledger
                    .endpoint(endpoint)
                    .filter(target -> !world.clients.containsKey(slot))
                    .filter(target -> selection == Selection.ALL || !target.isPartitioned())
                    .ifPresent(target -> bind(world, target));
        }

        private void bind(World world, EndpointLedger target) {
            boolean allowed = target.settings.egressEnabled() && (!restricted || Binding.isPermitted(target));
            MessageVpn vpn = world.connect(node, restricted);
            BindRequest request = new BindRequest(
                    target.kind(),
                    endpoint,
                    "consumer " + slot,
                    selection.text,
                    Prefetch.INHERIT,
                    RedeliveryOverride.NONE);
            Flow flow;
            try {
                flow = vpn.bind(request);
            } catch (BrokerException e) {
                Violation.check(!allowed, "refused bind", "%s", e.getMessage());
                return;
            }
            Violation.check(allowed, "forbidden bind", "%s was accepted", this);
            Binding binding = new Binding(this, target, vpn, flow);
            target.bindings.add(binding);
            open(world, slot, binding, credit);
        }
    }

    private static void open(World world, int slot, Binding binding, int credit) {
        Client client = Client.open(slot, binding);
        world.clients.put(slot, client);
        client.addCredit(credit);
    }

    /** Opens another session on a consumer's flow, as a bean with {@code maxSession} above 1 does. */
    record AddSession(int slot, int ofSlot) implements Step {
        static AddSession draw(Dice dice) {
            return new AddSession(dice.slot(), dice.slot());
        }

        @Override
        public void apply(World world) {
            world.onClient(ofSlot, other -> {
                if (other.binding.open && !other.isRemote() && !world.clients.containsKey(slot)) {
                    open(world, slot, other.binding, 1);
                }
            });
        }
    }

    /** Asks for more messages. 0 revokes the credit. */
    record Credit(int slot, int messages) implements Step {
        static Credit draw(Dice dice) {
            return new Credit(dice.slot(), dice.pick(0, 1, 1, 1, 2, 5, 20));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, messages == 0 ? Client::revokeCredit : client -> client.addCredit(messages));
        }
    }

    /** Settles one delivery, counted from the oldest, or a whole batch. */
    record Settle(int slot, int index, Outcome outcome) implements Step {
        static Settle draw(Dice dice) {
            return new Settle(
                    dice.slot(),
                    dice.pick(0, 0, 0, 1, 2),
                    dice.pick(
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
                if (client instanceof BatchingClient) {
                    settle(client, client.oldest(1), outcome);
                } else if (!client.held.isEmpty()) {
                    settle(client, List.of(client.held.get(index % client.held.size())), outcome);
                }
            });
        }
    }

    static void settle(Client client, List<Held> deliveries, Outcome outcome) {
        for (Held held : deliveries) {
            client.settle(held.delivery, outcome).await().orThrow();
            switch (outcome) {
                case ACCEPT -> held.acknowledged();
                case RELEASE -> held.released();
                case FAIL -> held.failed();
                case REJECT -> held.rejected();
            }
        }
    }

    /** Browses an endpoint. The browser must see only messages that the ledger expects, and must change nothing. */
    record BrowseAll(String name, Selection selection, int node) implements Step {
        static BrowseAll draw(Dice dice) {
            return new BrowseAll(dice.anyEndpoint(), dice.pick(Selection.values()), dice.node());
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(endpoint -> {
                Browse browse = world.connect(node, false).browse(endpoint.kind(), name, selection.text);
                List<Long> shown = Stream.generate(browse::next)
                        .takeWhile(Objects::nonNull)
                        .map(StoredMessage::msgId)
                        .toList();
                List<Copy> selected = endpoint.copies.stream()
                        .filter(copy -> !copy.awaitsReplay() && selection.selects(copy))
                        .toList();
                Violation.check(
                        shown.stream().allMatch(id -> selected.stream().anyMatch(copy -> copy.msgId == id))
                                && selected.stream()
                                        .filter(Copy::isAvailable)
                                        .allMatch(copy -> shown.contains(copy.msgId)),
                        "browse",
                        "shows the ids %s for %s",
                        shown,
                        selected);
            });
        }
    }

    enum Ending {
        /** The flow closes while its sessions finish their deliveries, as when a bean is paused. */
        UNBIND,
        /** The session closes, and then the flow if it has no other. */
        CLOSE,
        /** A remote consumer loses its connection. Any other closes its flow before its session. */
        LOSE
    }

    record Stop(int slot, Ending how) implements Step {
        static Stop draw(Dice dice) {
            return new Stop(dice.slot(), dice.pick(Ending.values()));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                if (how != Ending.CLOSE && !client.isRemote()) {
                    client.binding.close();
                }
                if (how == Ending.LOSE && client instanceof RemoteClient remote) {
                    remote.lose();
                }
                if (how != Ending.UNBIND || client.held.isEmpty() || client.isRemote()) {
                    close(world, client);
                }
            });
        }
    }

    static void close(World world, Client client) {
        client.close();
        List.copyOf(client.held).forEach(client::closedWith);
        world.clients.remove(client.slot);
        Binding binding = client.binding;
        binding.clients.remove(client);
        if (binding.clients.isEmpty()) {
            binding.close();
            binding.endpoint.bindings.remove(binding);
        }
    }
}
