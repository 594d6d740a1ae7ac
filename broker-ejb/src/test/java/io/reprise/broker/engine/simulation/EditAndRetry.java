package io.reprise.broker.engine.simulation;

import java.util.List;

/** Corrects a dead letter. It must leave, and the correction must reach only the endpoint on which it failed. A refusal changes nothing. */
record EditAndRetry(int index) implements Step {
    static Step draw(RandomChoices choices) {
        String source = choices.endpoint();
        return new Step.Series(List.of(
                new AuditedOperatorSteps.Act(
                        source, choices.below(10), AuditedOperatorSteps.Action.DEAD_LETTER, source),
                new EditAndRetry(choices.below(10))));
    }

    @Override
    public void apply(World world) {
        world.audit
                .endpoint(Ledger.DEAD)
                .filter(queue -> !queue.visible().isEmpty())
                .ifPresent(queue -> Refusals.OF_ACTIONS.attempt(() -> edit(world, queue)));
    }

    private void edit(World world, AuditedEndpoint queue) {
        AuditedMessage original = queue.visible().get(index % queue.visible().size());
        String text = "corrected in step " + world.ledger.step() + ".";
        long msgId = queue.on(world.administration()).editAndRetry(original.slot.msgId(), text);

        original.requested.add(RemovalCause.MESSAGE_ACTION);
        original.deletable = true;
        // The body is stored under the preceding id, on no endpoint.
        world.audit.confirm(msgId - 1, AuditedSend.corrected(world, original.sent, text));

        List<String> reached = world.audit.endpoints().stream()
                .filter(endpoint -> endpoint.arrivals().stream().anyMatch(message -> message.slot.msgId() == msgId))
                .map(endpoint -> endpoint.config.name())
                .toList();
        Violation.check(
                reached.equals(List.of(original.slot.deadLetter().endpointName())),
                "correction misrouted",
                "that of %s reached %s",
                original,
                reached);
        Violation.check(!queue.messages.contains(original), "corrected message stayed", "%s", original);
    }
}
