package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.DeadLetterEvent;
import io.reprise.broker.engine.redelivery.RedeliveryModel.Copy;
import io.reprise.broker.engine.redelivery.RedeliveryModel.Queue;
import io.reprise.broker.engine.redelivery.RedeliveryModel.State;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the stored state of every message with the model: its queue, attempt count, recorded delivery in progress and delay.
 * The engine may choose when to dead-letter a message. This class checks only that the move was allowed and went to the right
 * queue.
 */
final class RedeliveryObserver {
    private final RedeliveryModel model;
    private final Predicate<Copy> dueForDeadLettering;
    private final Predicate<Copy> removable;

    /** The stored state of one message on one queue. */
    private record Stored(int attempts, int presented, long dueMillis) {}

    /**
     * @param dueForDeadLettering whether the engine may dead-letter a message the next time it examines it
     * @param removable whether the message can then be moved or deleted
     */
    RedeliveryObserver(RedeliveryModel model, Predicate<Copy> dueForDeadLettering, Predicate<Copy> removable) {
        this.model = model;
        this.dueForDeadLettering = dueForDeadLettering;
        this.removable = removable;
    }

    private Map<Queue, TreeMap<Long, Stored>> stored(TestVpn broker) {
        return broker.core().callOnCommitter(state -> {
            Map<Queue, TreeMap<Long, Stored>> result = new HashMap<>();
            for (Queue queue : model.queues.values()) {
                TreeMap<Long, Stored> messages = new TreeMap<>();
                EndpointState endpoint = state.endpoint(queue.endpointId);
                if (endpoint != null) {
                    endpoint.forEach((lane, msgId) -> messages.put(
                            msgId,
                            new Stored(
                                    endpoint.attempts(msgId),
                                    endpoint.presented(msgId),
                                    endpoint.delayedUntilMillis(msgId))));
                }
                result.put(queue, messages);
            }
            return result;
        });
    }

    void observe(TestVpn broker) {
        Map<Queue, TreeMap<Long, Stored>> stored = stored(broker);
        List<Copy> departed = new ArrayList<>();
        Map<Queue, TreeMap<Long, Stored>> unknown = new HashMap<>();
        stored.forEach((queue, messages) -> unknown.put(queue, new TreeMap<>(messages)));
        for (Copy copy : model.copies) {
            if (copy.isAlive()
                    && copy.msgId != 0
                    && messagesOf(unknown, copy.queue).remove(copy.msgId) == null) {
                assertThat(dueForDeadLettering.test(copy) && removable.test(copy))
                        .as("gone, and had not died: %s", copy)
                        .isTrue();
                departed.add(copy);
            }
        }
        for (Queue queue : model.queues.values()) {
            for (long msgId : messagesOf(unknown, queue).keySet()) {
                identify(broker, queue, msgId, departed);
            }
        }
        for (Copy copy : departed) {
            assertThat(model.isDeletedInsteadOfMoved(copy))
                    .as("gone, nowhere to be found: %s", copy)
                    .isTrue();
            copy.state = State.DELETED;
        }
        model.copies.stream().filter(Copy::isAlive).forEach(copy -> check(copy, stored));
    }

    private static TreeMap<Long, Stored> messagesOf(Map<Queue, TreeMap<Long, Stored>> all, Queue queue) {
        return Objects.requireNonNull(all.get(queue));
    }

    private static void check(Copy copy, Map<Queue, TreeMap<Long, Stored>> stored) {
        assertThat(copy.msgId).as("nowhere: %s", copy).isNotZero();
        assertThat(messagesOf(stored, copy.queue).get(copy.msgId))
                .as("on disk of %s", copy)
                .isEqualTo(new Stored(copy.attemptsOnDisk, copy.markOnDisk, copy.dueOnDisk));
    }

    /** Matches a new message id with the model's copy, which was just published, retried or dead-lettered. */
    private void identify(TestVpn broker, Queue queue, long msgId, List<Copy> departed) {
        StoredContent content = Objects.requireNonNull(broker.core().reader().read(msgId), "its body is gone");
        Message message = MessageCodec.decode(content.content());
        String text = new String(message.body(), StandardCharsets.UTF_8);
        Alias alias = content.slot().alias();
        Copy known = alias != null && alias.dead()
                ? findDeadLettered(queue, text, alias, departed)
                : findUnidentified(queue, text);
        assertThat(known)
                .as("message %d on %s, which the model does not have there", msgId, queue.name)
                .isNotNull();
        Copy copy = Objects.requireNonNull(known);
        copy.msgId = msgId;
        copy.sizeBytes = content.slot().sizeBytes();
        if (alias != null) {
            DeadLetterEvent first = Objects.requireNonNull(copy.firstDeadLetter);
            assertThat(alias.firstDeath()).as("first death of %s", copy).isEqualTo(first);
        }
    }

    private @Nullable Copy findUnidentified(Queue queue, String text) {
        return model.copiesOn(queue).stream()
                .filter(copy -> copy.msgId == 0 && copy.text.equals(text))
                .findFirst()
                .orElse(null);
    }

    private @Nullable Copy findDeadLettered(Queue to, String text, Alias alias, List<Copy> departed) {
        for (Copy copy : departed) {
            if (copy.text.equals(text) && copy.queue.endpointId == alias.sourceId()) {
                assertThat(model.target(copy)).as("where %s went", copy).isSameAs(to);
                departed.remove(copy);
                DeadLetterEvent first = copy.firstDeadLetter;
                if (first == null) {
                    first = Objects.requireNonNull(alias.firstDeath());
                    checkFirstDeadLetter(copy, first);
                }
                model.moveToDeadMessageQueue(copy, to, first);
                return copy;
            }
        }
        return null;
    }

    private static void checkFirstDeadLetter(Copy copy, DeadLetterEvent first) {
        assertThat(first.endpointName()).isEqualTo(copy.queue.name);
        assertThat(first.deliveries())
                .as("deliveries of %s", copy)
                .isIn(copy.finalAttempt, copy.attempts, copy.attemptsOnDisk);
        if (first.reason() == DeathReason.TTL) {
            assertThat(copy.expiresMillis).as("expiry of %s", copy).isBetween(1L, first.timeMillis());
        } else {
            assertThat(first.reason()).isEqualTo(copy.rejected ? DeathReason.REJECTED : DeathReason.REDELIVERY);
            assertThat(first.deliveries()).as("%s was seen", copy).isPositive();
        }
    }

    /** Checks that every sent message is queued, acknowledged or deleted. */
    void assertBalanced(TestVpn broker) {
        long spooled = model.queues.values().stream()
                .filter(queue -> queue.exists)
                .mapToLong(queue -> broker.spooled(queue.name))
                .sum();
        long acknowledged = model.copies.stream()
                .filter(copy -> copy.state == State.ACKNOWLEDGED)
                .count();
        long deleted = model.copies.stream()
                .filter(copy -> copy.state == State.DELETED)
                .count();
        assertThat(spooled + acknowledged + deleted).as("what was sent").isEqualTo(model.copies.size());
    }

    /** Returns for each queue the highest id of a suspect message, one that may have been delivered before a crash. */
    Map<Queue, Long> suspects(TestVpn broker) {
        return broker.core().callOnCommitter(state -> {
            Map<Queue, Long> result = new HashMap<>();
            for (Queue queue : model.queues.values()) {
                EndpointState endpoint = state.endpoint(queue.endpointId);
                result.put(queue, endpoint == null ? 0 : endpoint.suspectUpTo(Message.DEFAULT_PRIORITY));
            }
            return result;
        });
    }

    /** Copies the suspect flags from the engine to the model after a crash. */
    void readSuspects(TestVpn broker) {
        Map<Queue, Long> suspects = suspects(broker);
        model.copies.stream()
                .filter(Copy::isAlive)
                .forEach(copy -> copy.suspect = copy.msgId <= Objects.requireNonNull(suspects.get(copy.queue)));
    }
}
