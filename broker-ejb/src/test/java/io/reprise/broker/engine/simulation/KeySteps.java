package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Duplicate ids, and the effects of last-value and schedule keys on the ledger. */
final class KeySteps {
    private static final int MAX_DUPLICATE_IDS = 3;

    private KeySteps() {}

    /** Sends under one of a few more ids than the broker remembers, to a topic that nobody reads. */
    record UseDuplicateId(int node, int id) implements Step {
        static UseDuplicateId draw(RandomChoices choices) {
            return new UseDuplicateId(choices.node(), choices.below(MAX_DUPLICATE_IDS + 2));
        }

        @Override
        public void apply(World world) {
            List<Integer> remembered = world.ledger.duplicateIds;

            VpnSettings settings = world.monitor().vpn().settings();
            world.administration().changeVpn(settings.with(Map.of("maxDuplicateIds", MAX_DUPLICATE_IDS)), -1);
            CommitOutcome outcome = world.connect(node, false)
                    .vpn()
                    .commit(WorkUnit.publishing(Send.unrouted()
                            .property(KeyProperties.DUPLICATE_ID, id)
                            .build()));
            boolean isNew = !remembered.contains(id);
            PublisherSteps.checkStored(outcome, isNew, "duplicate id");
            if (isNew) {
                remembered.add(id);
                remembered
                        .subList(0, Math.max(0, remembered.size() - MAX_DUPLICATE_IDS))
                        .clear();
            }
        }
    }

    record Cancel(int node, String topic, int key) implements Step {
        static Cancel draw(RandomChoices choices) {
            return new Cancel(choices.node(), choices.pick("t/0", "t/0", "t/1"), choices.below(Send.KEYS));
        }

        @Override
        public void apply(World world) {
            world.connect(node, false)
                    .vpn()
                    .commit(WorkUnit.publishing(Message.to(TopicName.of(topic))
                            .property(KeyProperties.CANCEL_SCHEDULED, key)
                            .build()))
                    .orThrow();
            withdraw(world.ledger, topic, key);
        }
    }

    /** Withdraws the message with a schedule key from every endpoint, but not its dead letters. */
    static void withdraw(Ledger ledger, String topic, int key) {
        for (ConfirmedMessage sent : ledger.confirmed) {
            Send send = sent.send();
            if (send.keyUse() == Send.KeyUse.SCHEDULE
                    && send.key() == key
                    && send.topic().equals(topic)
                    && sent.deliveryTimeMillis() > ledger.nowMillis()) {
                ledger.withdrawn.add(sent);
                ledger.endpoints()
                        .forEach(endpoint -> endpoint.allCopies().stream()
                                .filter(copy -> copy.sent == sent && copy.firstOrigin.isEmpty() && !copy.moved)
                                .forEach(endpoint::discard));
            }
        }
    }

    /** Returns the message that a new value with the same key would replace, if there is one. */
    static Optional<ExpectedCopy> currentValue(EndpointLedger endpoint, ConfirmedMessage sent) {
        return endpoint.allCopies().stream()
                .filter(copy -> copy.isCurrentValue
                        && endpoint.hasLastValueKey(sent)
                        && copy.sent.send().key() == sent.send().key())
                .findFirst();
    }

    /** Adds a published or retried message to its endpoint, where it replaces the current value of its key. */
    static void arrive(ExpectedCopy copy) {
        EndpointLedger endpoint = copy.endpoint;
        if (endpoint.hasLastValueKey(copy.sent) && copy.sent.deliveryTimeMillis() <= endpoint.ledger.nowMillis()) {
            currentValue(endpoint, copy.sent).ifPresent(endpoint::discard);
            copy.isCurrentValue = true;
        }
        endpoint.copies.add(copy);
    }
}
