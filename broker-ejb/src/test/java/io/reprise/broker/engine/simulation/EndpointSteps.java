package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Steps that administrators perform on endpoints and their messages. */
final class EndpointSteps {
    private static final String PRIORITY = "respectMsgPriorityEnabled";
    private static final String DELAY_ORDER = "redeliveryDelayOrderEnabled";

    private static final List<Function<RandomChoices, Map<String, ?>>> SETTINGS = List.of(
            choices -> Map.of("maxRedelivery", choices.pick(0, 1, 2, 2, 3)),
            choices -> Map.of("redeliveryDelayEnabled", choices.percent(80)),
            choices -> Map.of(DELAY_ORDER, choices.percent(80)),
            choices -> Map.of("maxDeliveredUnackedMsgsPerFlow", choices.pick(1, 2, 4, 6)),
            choices -> Map.of("prefetch", choices.<Object>pick("none", 1, 3)),
            choices -> Map.of("respectTtlEnabled", choices.percent(50)),
            choices -> Map.of("maxTtl", choices.pick(0, 2, 10)),
            choices -> Map.of("countLostDeliveries", choices.percent(50)),
            choices -> Map.of("respectDmqEligibleEnabled", choices.percent(50)),
            choices -> Map.of("deliveryDelay", choices.pick(0, 0, 1)));

    private EndpointSteps() {}

    /** Each setting is a step of its own, so that the shrinker can remove it. */
    static List<Step> setUp(RandomChoices choices) {
        List<Step> steps = new ArrayList<>();
        for (String name : choices.endpoints()) {
            Type type = name.equals(RandomChoices.TOPIC_ENDPOINT)
                    ? Type.TOPIC_ENDPOINT
                    : choices.pick(
                            Type.EXCLUSIVE,
                            Type.EXCLUSIVE,
                            Type.SHARED,
                            Type.PARTITIONED,
                            Type.GROUPED,
                            Type.DEFAULT,
                            Type.LAST_VALUES);
            steps.add(new Create(name, type, choices.pick("t/>", "t/>", "t/0")));
            if (choices.sometimes("priorities", 70)) {
                steps.add(new Configure(name, Map.of(PRIORITY, true)));
            }
            if (choices.sometimes("small windows", 80)) {
                steps.add(new Configure(name, Map.of("maxDeliveredUnackedMsgsPerFlow", choices.pick(3, 4))));
            }
            SETTINGS.stream()
                    .filter(setting -> choices.percent(40))
                    .forEach(setting -> steps.add(new Configure(name, setting.apply(choices))));
        }
        if (choices.sometimes("dead message queues", 60)) {
            steps.add(new Configure(
                    Ledger.DEAD,
                    choices.pick(Map.of("maxTtl", 2), Map.of("maxRedelivery", 1), Map.of("maxMsgSpoolUsage", 1))));
        }
        return steps;
    }

    enum Type {
        DEFAULT,
        EXCLUSIVE,
        SHARED,
        PARTITIONED,
        GROUPED,
        LAST_VALUES,
        TOPIC_ENDPOINT
    }

    record Create(String name, Type type, String filter) implements Step {
        @Override
        public void apply(World world) {
            Map<String, ?> attributes = switch (type) {
                case EXCLUSIVE, TOPIC_ENDPOINT -> Map.of();
                case DEFAULT -> Map.of("groupOrderEnabled", true, DELAY_ORDER, true);
                case SHARED -> Map.of("accessType", "non-exclusive");
                case GROUPED -> Map.of("accessType", "non-exclusive", "groupOrderEnabled", true);
                case LAST_VALUES -> Map.of("accessType", "non-exclusive", "lastValueKey", Send.LAST_VALUE_KEY);
                case PARTITIONED -> Map.of("accessType", "non-exclusive", "partitionCount", 2);
            };
            EndpointKind kind = type == Type.TOPIC_ENDPOINT ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE;
            world.createEndpoint(kind, name, attributes, List.of(TopicFilter.of(filter)));
        }
    }

    record Configure(String name, Map<String, ?> change) implements Step {
        static Configure draw(RandomChoices choices) {
            return new Configure(
                    choices.anyEndpoint(),
                    SETTINGS.get(choices.below(SETTINGS.size())).apply(choices));
        }

        /** Pauses or resumes an endpoint's consumers, or the dead letters that go to a queue. */
        static Configure drawSwitch(RandomChoices choices) {
            return choices.percent(50)
                    ? new Configure(choices.endpoint(), Map.of("egressEnabled", choices.percent(60)))
                    : new Configure(choices.deadMessageQueue(), Map.of("ingressEnabled", choices.percent(50)));
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(endpoint -> {
                endpoint.configure(endpoint.settings.with(change));
                world.administration().changeEndpoint(endpoint.kind(), name, endpoint.settings, -1);
            });
        }
    }

    /** Deletes an endpoint and creates it again. A transaction that acknowledges its old messages must still commit. */
    record Recreate(String name) implements Step {
        static Recreate draw(RandomChoices choices) {
            return new Recreate(choices.endpoint());
        }

        @Override
        public void apply(World world) {
            world.ledger.endpoint(name).ifPresent(old -> {
                world.administration().deleteEndpoint(old.kind(), name, -1);
                world.createEndpoint(name, old.settings, List.copyOf(old.filters));
                world.awaitEngine();
                world.ledger.endpoints().stream()
                        .flatMap(queue -> queue.copies.stream())
                        .forEach(copy -> copy.originDeleted |= copy.origins.contains(name));
                List<Client> clients = old.clients().toList();
                for (Client client : clients) {
                    Violation.check(
                            !client.binding.open || client.binding.flow.end().isPresent(),
                            "consumer of a deleted endpoint",
                            "%s is still bound",
                            client);
                }
                for (Client client : clients) {
                    new SendSteps.Commit(client.slot, Integer.MAX_VALUE, List.of()).apply(world);
                    ConsumerSteps.close(world, client);
                }
                clients.forEach(client -> client.binding.request.apply(world));
            });
        }
    }

    record ToggleSubscription(String name, String filter) implements Step {
        static ToggleSubscription draw(RandomChoices choices) {
            return new ToggleSubscription(choices.endpoint(), choices.pick("t/0", "t/1", "t/>"));
        }

        @Override
        public void apply(World world) {
            TopicFilter topics = TopicFilter.of(filter);
            world.ledger
                    .endpoint(name)
                    .filter(endpoint -> endpoint.kind() == EndpointKind.QUEUE)
                    .ifPresent(queue -> toggle(world, queue, topics));
        }
    }

    static void toggle(World world, EndpointLedger endpoint, TopicFilter topics) {
        if (endpoint.filters.contains(topics)) {
            world.administration().removeSubscription(endpoint.kind(), endpoint.name, topics);
            endpoint.filters.remove(topics);
            endpoint.beansByFilter.remove(topics);
        } else {
            world.administration().addSubscription(endpoint.kind(), endpoint.name, topics);
            endpoint.filters.add(topics);
        }
    }

    /** Deletes or dead-letters the selected messages that are not in flight. */
    record MessageAction(String name, Selection selection, boolean deadLetter) implements Step {
        static MessageAction draw(RandomChoices choices) {
            return new MessageAction(choices.anyEndpoint(), choices.pick(Selection.values()), choices.percent(70));
        }

        @Override
        public void apply(World world) {
            // A replay that holds messages back would add more of them during the action.
            world.ledger
                    .endpoint(name)
                    .filter(endpoint -> endpoint.replay == null || !endpoint.replay.holdsBack)
                    .filter(endpoint -> !deadLetter
                            || endpoint.copies.stream()
                                    .allMatch(copy -> endpoint.deadMessageQueue(copy)
                                            .filter(EndpointSteps::acceptsEverything)
                                            .isPresent()))
                    .filter(endpoint -> !endpoint.copies.isEmpty())
                    .ifPresent(endpoint -> act(world.administration().messages(endpoint.kind(), name), endpoint));
        }

        private void act(EndpointMessages messages, EndpointLedger endpoint) {
            List<ExpectedCopy> free = endpoint.copies.stream()
                    .filter(copy -> !copy.isTaken() && selection.selects(copy))
                    .toList();
            long oldestMillis = endpoint.copies.stream()
                    .mapToLong(copy -> copy.sent.sentMillis())
                    .min()
                    .orElseThrow();
            // No message of a trace has a timestamp, so selectors must read its time of arrival.
            long purged = messages.delete("JMSTimestamp < " + oldestMillis);
            Violation.check(purged == 0, "purge by age", "deleted %d newer messages", purged);
            String selector = selection == Selection.ALL ? "" : selection.text + " AND JMSTimestamp >= " + oldestMillis;
            long done = deadLetter ? messages.deadLetter(selector) : messages.delete(selector);
            Violation.check(done == free.size(), "message action", "affected %d messages instead of %s", done, free);
            free.forEach(deadLetter ? endpoint::deadLetter : endpoint::remove);
        }
    }

    static boolean acceptsEverything(EndpointLedger queue) {
        return queue.settings.ingressEnabled() && queue.settings.maxSpoolBytes() > 100_000_000;
    }

    /** Returns one dead-lettered message to the endpoint that it came from. */
    record Retry(String name, int index) implements Step {
        static Retry draw(RandomChoices choices) {
            return new Retry(choices.deadMessageQueue(), choices.below(10));
        }

        @Override
        public void apply(World world) {
            EndpointLedger queue = world.ledger.endpoint(name).orElseThrow();
            List<ExpectedCopy> free = queue.copies.stream()
                    .filter(copy -> !copy.isTaken() && !copy.originDeleted)
                    .toList();
            if (free.isEmpty()) {
                return;
            }
            ExpectedCopy copy = free.get(index % free.size());
            EndpointLedger origin = world.ledger
                    .endpoint(copy.origins.get(copy.origins.size() - 1))
                    .orElseThrow();
            Optional<ConfirmedMessage> value =
                    KeySteps.currentValue(origin, copy.sent).map(current -> current.sent);
            // The ledger does not know the ids of direct messages.
            boolean unordered = value.filter(
                            sent -> sent.send().isDirect() || copy.sent.send().isDirect())
                    .isPresent();
            boolean outdated = !unordered
                    && value.filter(sent -> sent.msgId() >= copy.sent.msgId()).isPresent();
            try {
                world.administration().messages(queue.kind(), name).retryOne(copy.msgId);
            } catch (BrokerException e) {
                Violation.check(
                        outdated || unordered || !origin.mustAccept(copy), "retry", "%s: %s", copy, e.getMessage());
                return;
            }
            queue.remove(copy);
            Violation.check(!outdated, "retry", "%s returned although a newer value waits", copy);
            KeySteps.arrive(copy.retriedTo(origin));
        }
    }
}
