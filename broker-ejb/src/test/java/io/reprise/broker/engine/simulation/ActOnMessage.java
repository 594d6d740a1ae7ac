package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Deletes, dead-letters or moves one message, preferably one that a consumer has. That consumer then ends its attempt.
 *
 * @param ending empty if the consumer is lost instead
 */
record ActOnMessage(String name, int index, MessageAction action, Optional<Outcome> ending) implements Step {
    static ActOnMessage draw(RandomChoices choices) {
        return new ActOnMessage(
                choices.anyEndpoint(),
                choices.below(10),
                choices.<MessageAction>pick(
                        new MessageAction.Delete(),
                        new MessageAction.DeadLetter(),
                        new MessageAction.Move(choices.endpoint())),
                choices.percent(20) ? Optional.empty() : Optional.of(choices.pick(Outcome.values())));
    }

    @Override
    public void apply(World world) {
        world.ledger
                .endpoint(name)
                .filter(endpoint -> endpoint.replay == null || !endpoint.replay.holdsBack)
                .ifPresent(endpoint -> {
                    List<ExpectedCopy> possible = endpoint.copies.stream()
                            .filter(copy -> copy.preparedBy.isEmpty() && isPossible(copy))
                            .toList();
                    List<ExpectedCopy> held =
                            possible.stream().filter(ExpectedCopy::isTaken).toList();
                    List<ExpectedCopy> choice = held.isEmpty() ? possible : held;
                    if (!choice.isEmpty()) {
                        act(world, choice.get(index % choice.size()));
                    }
                });
    }

    private boolean isPossible(ExpectedCopy copy) {
        return action instanceof MessageAction.Delete
                || target(copy)
                        .filter(queue -> queue != copy.endpoint && queue.kind() == EndpointKind.QUEUE)
                        .filter(EndpointSteps::acceptsEverything)
                        .filter(queue -> !hasNewerValue(queue, copy))
                        .isPresent();
    }

    /** The broker refuses such a move, which the {@link Audit} checks. */
    private static boolean hasNewerValue(EndpointLedger queue, ExpectedCopy copy) {
        return KeySteps.currentValue(queue, copy.sent)
                .filter(value -> value.sent.msgId() > copy.sent.msgId())
                .isPresent();
    }

    private Optional<EndpointLedger> target(ExpectedCopy copy) {
        return action instanceof MessageAction.Move move
                ? copy.endpoint.ledger.endpoint(move.queueName())
                : copy.endpoint.deadMessageQueue(copy);
    }

    private void act(World world, ExpectedCopy copy) {
        OpenDelivery held = copy.holder;
        ActionOutcome outcome =
                world.administration().messages(copy.endpoint.kind(), name).act(copy.msgId, action, Duration.ZERO);
        Violation.check(
                outcome == (held == null ? ActionOutcome.DONE : ActionOutcome.PENDING),
                "message action",
                "%s for %s",
                outcome,
                copy);
        if (held != null) {
            Client client = held.client;
            ending.<Step>map(
                            end -> new ConsumerSteps.Settle(client.slot, client.unsettledDeliveries.indexOf(held), end))
                    .orElse(new ConsumerSteps.Stop(client.slot, ConsumerSteps.StopMode.LOSE))
                    .apply(world);
        }
        if (!copy.present) {
            return;
        }
        if (action instanceof MessageAction.DeadLetter) {
            copy.deadLetterDueStep = -1; // the administrator's action precedes the limit
            copy.endpoint.deadLetter(copy);
            return;
        }
        copy.endpoint.remove(copy);
        if (action instanceof MessageAction.Move) {
            KeySteps.arrive(copy.movedTo(target(copy).orElseThrow()));
        }
    }
}
