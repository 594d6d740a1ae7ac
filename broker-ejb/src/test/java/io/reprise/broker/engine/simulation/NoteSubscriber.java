package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import java.util.Objects;

/**
 * Stores a subscriber's text in an audited trace. It must last through every fault and change, until the topic or selector changes.
 *
 * @param outdated whether the subscriber has another selector than the subscription, so that its text must be ignored
 */
record NoteSubscriber(String address, int spaces, boolean outdated) implements Step {
    static Step draw(RandomChoices choices) {
        return new NoteSubscriber(choices.pick("", "t", "jms.topic.t"), choices.below(3), choices.percent(20));
    }

    @Override
    public void apply(World world) {
        world.audit
                .endpoint(RandomChoices.TOPIC_ENDPOINT)
                .filter(endpoint -> !endpoint.config.subscriptions().isEmpty())
                .ifPresent(endpoint -> note(world, endpoint));
    }

    private void note(World world, AuditedEndpoint endpoint) {
        String selector = outdated ? "outdated = 1" : endpoint.config.settings().selector();
        SubscriberText text = new SubscriberText(address, selector + " ".repeat(spaces), address.isEmpty());
        TransferSteps.transfers(world)
                .noteSubscriber(
                        endpoint.config.name(), endpoint.config.subscriptions().get(0), selector, text);
        if (!outdated) {
            endpoint.subscriber = text;
        }
    }

    /** Compares the text that a move back would get with the expected one. */
    static void check(World world, AuditedEndpoint endpoint) {
        if (endpoint.config.name().equals(RandomChoices.TOPIC_ENDPOINT)) {
            EndpointBacklog reported = TransferSteps.transfers(world).backlogs().stream()
                    .filter(backlog -> backlog.key().equals(TransferSteps.key(endpoint)))
                    .findAny()
                    .orElseThrow();
            Violation.check(
                    Objects.equals(reported.subscriber(), endpoint.subscriber),
                    "subscriber's text",
                    "%s has %s instead of %s",
                    endpoint,
                    String.valueOf(reported.subscriber()),
                    String.valueOf(endpoint.subscriber));
        }
    }
}
