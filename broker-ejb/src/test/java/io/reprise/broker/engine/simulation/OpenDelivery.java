package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;
import java.util.List;

/**
 * A delivery that a client has not settled. Each method records the effect of one outcome on the message in the ledger.
 */
final class OpenDelivery {
    /** See {@link RemoteReceiver}. */
    private static final long RELEASE_DELAY_MILLIS = 1_000;

    final Client client;
    final ExpectedCopy copy;
    final Delivery delivery;
    final int step;

    /** Whether it is in a batch of two or more, whose failure does not count. */
    boolean batched;

    /** Whether the message was sent alone, because the broker suspects it of causing an earlier failure. */
    boolean probe;

    /** What its transaction sends, if it is the first acknowledgement in that. */
    List<Message> outputs = List.of();

    private boolean prepared;
    private long preparedTick;
    private final long recoveryTick;

    /** Whether its acknowledgement has no effect, because a later delivery of the message decides. */
    private boolean ignored;

    OpenDelivery(Client client, ExpectedCopy copy, Delivery delivery) {
        this.client = client;
        this.copy = copy;
        this.delivery = delivery;
        this.step = copy.endpoint.ledger.step();
        this.recoveryTick = copy.recovery == null ? 0 : copy.recovery.beganTick();
        Violation.check(copy.rejectedByBeanStep != step, "rejected message delivered again", "%s", copy);
    }

    /** Whether a replay or another acknowledgement has voided this delivery. */
    boolean isVoid() {
        return copy.holder != this;
    }

    void acknowledged() {
        ignored |= !prepared && !copy.preparedBy.isEmpty();
        if (probe && !prepared && copy.present && copy.voided && !copy.isTaken()) {
            // The answer lets the link send again, before the acknowledgement removes the message that a replay has
            // freed.
            copy.endpoint.withdrawn.add(copy);
        }
        end();
        Ledger ledger = copy.endpoint.ledger;
        long tick = ++ledger.tick;
        copy.endpoint.acks.add(new ConsumedSelection.Ack(
                copy.sent, ledger.nowMillis(), recoveryTick, tick, prepared ? preparedTick : tick, outputs));
        if (!ignored) {
            copy.endpoint.remove(copy);
        }
    }

    void prepared() {
        prepared = true;
        preparedTick = ++copy.endpoint.ledger.tick;
        ignored = isVoid() && copy.isTaken();
        end();
        if (!ignored) {
            copy.preparedBy.add(client);
        }
    }

    /** Records that the prepared acknowledgement was rolled back. */
    void rolledBack() {
        if (ignored) {
            return;
        }
        copy.preparedBy.remove(client);
        copy.sinceStep = copy.endpoint.ledger.step();
        copy.endpoint.mayHaveSuspectMessages |= batched;
        if (copy.voided) {
            copy.maxAttempts++;
            mayCount();
        } else if (!batched) {
            count();
            copy.waitUntil(nowMillis() + backOffMillis());
        }
    }

    /** A replay that restores the message counts its voided delivery in memory, until that delivery ends. */
    void withdrawProvisionalCount() {
        if (isVoid()) {
            copy.minAttempts = Math.max(0, copy.minAttempts - 1);
        }
    }

    void released() {
        withdrawProvisionalCount();
        end();
        if (client.isRemote()) {
            copy.dueMillis = Math.max(copy.dueMillis, nowMillis() + RELEASE_DELAY_MILLIS);
        }
    }

    /** Records that the message is available again at once, with its count unchanged. */
    void returned() {
        end();
    }

    void failed() {
        copy.endpoint.mayHaveSuspectMessages |= batched;
        if (isVoid()) {
            end();
            mayCount();
        } else if (batched) {
            end();
        } else {
            end();
            count();
            copy.waitUntil(nowMillis() + backOffMillis());
            expectDeadLetterIf(copy.endpoint.policy().isExhausted(copy.minAttempts));
        }
    }

    /** Does what a bean does before it rejects. The message is then held if it cannot be dead-lettered. */
    void announceRejection() {
        ((ExplainableDelivery) delivery).recordEnding(DeliveryEnding.REJECTED);
        copy.rejectedByBeanStep = copy.endpoint.ledger.step();
    }

    void rejected() {
        copy.rejectedStep = copy.endpoint.ledger.step();
        if (copy.rejectedByBeanStep == copy.rejectedStep && copy.isKeptAfterRejection()) {
            copy.endpoint.mayHaveSuspectMessages = true;
            withdrawProvisionalCount();
            end();
            return;
        }
        expectDeadLetterIf(!isVoid());
        copy.endpoint.mayHaveSuspectMessages |= batched; // it returns as a suspect if it cannot be dead-lettered
        batched = false;
        failed();
        if (copy.rejectedByBeanStep == copy.rejectedStep) {
            copy.waitUntil(nowMillis());
        }
    }

    /** Records that the consumer was lost. The attempt may or may not count. */
    void perhapsFailed() {
        end();
        mayCount();
    }

    /** Records that the server stopped. The attempt counts, but no back-off is promised. */
    void interrupted() {
        if (!isVoid()) {
            count();
        }
        perhapsFailed();
    }

    private void end() {
        client.unsettledDeliveries.remove(this);
        if (!isVoid()) {
            copy.holder = null;
            copy.sinceStep = copy.endpoint.ledger.step();
        }
    }

    private void count() {
        copy.mayBeDelayedRetry = backOffMillis() > 0;
        mayPause();
        copy.storedAttempts = delivery.deliveryCount();
        copy.minAttempts = delivery.deliveryCount();
        copy.maxAttempts = delivery.deliveryCount();
    }

    private void mayPause() {
        copy.endpoint.pausedUntilMillis.merge(
                client.binding.request.slot(),
                nowMillis() + FailRepeatedly.pauseMillis(delivery.deliveryCount()),
                Math::max);
    }

    private void mayCount() {
        copy.mayBeDelayedRetry |= backOffMillis() > 0;
        mayPause();
        copy.maxAttempts = Math.max(copy.maxAttempts, delivery.deliveryCount());
        copy.dueMillis = Math.max(copy.dueMillis, nowMillis() + backOffMillis());
    }

    private void expectDeadLetterIf(boolean isLastAttempt) {
        if (isLastAttempt) {
            copy.deadLetterDueStep = copy.endpoint.ledger.step();
        }
    }

    private long backOffMillis() {
        ExpectedRedelivery policy = copy.endpoint.policy();
        return policy.isExhausted(delivery.deliveryCount()) ? 0 : policy.delayMillis(delivery.deliveryCount());
    }

    private long nowMillis() {
        return copy.endpoint.ledger.nowMillis();
    }
}
