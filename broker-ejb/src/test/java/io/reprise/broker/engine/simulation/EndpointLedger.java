package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The expected settings, messages and consumers of one endpoint. */
final class EndpointLedger {
    final Ledger ledger;
    final String name;
    final Set<TopicFilter> filters;
    final Map<TopicFilter, Set<String>> beansByFilter = new HashMap<>();
    final long createdTick;

    /**
     * The messages that the endpoint must still deliver. During a replay, this includes those that the broker has not
     * added yet.
     */
    final List<ExpectedCopy> copies = new ArrayList<>();

    /** The copies that have just left, by a replay's failure or the acknowledgement of a voided probe. They may have been delivered before that. */
    final List<ExpectedCopy> withdrawn = new ArrayList<>();

    /** The waiting messages of a merging replay that has just failed. That voids a delivery from earlier in the step, which the ledger learns of later. */
    final Set<ExpectedCopy> interrupted = new HashSet<>();

    final List<ConsumedSelection.Ack> acks = new ArrayList<>();

    /** The flows, in the order of binding. A closed flow may still have deliveries. */
    final List<Binding> bindings = new ArrayList<>();

    /** The latest end of each consumer's pause after a failure, by the slot in its name. */
    final Map<Integer, Long> pausedUntilMillis = new HashMap<>();

    EndpointSettings settings;

    /** The lowest delivery limit so far. An attempt that began as the last one still runs alone after the limit is raised. */
    int lowestLimit = Integer.MAX_VALUE;

    /** Whether a fault or a failed batch may have left messages that the broker suspects of causing it. */
    boolean mayHaveSuspectMessages;

    /** Null unless a replay is running. */
    @Nullable
    ReplayLedger replay;

    /** The highest id that is known to precede the join of the last replay, or -1 before the first. */
    long postponedThroughMsgId = -1;

    /** Null unless the last replay began at a restore point, and has not completed. */
    ConsumedSteps.@Nullable Recovery recovery;

    EndpointLedger(Ledger ledger, String name, EndpointSettings settings, List<TopicFilter> filters) {
        this.ledger = ledger;
        this.createdTick = ledger.tick;
        this.name = name;
        this.filters = new TreeSet<>(filters);
        configure(settings);
    }

    EndpointKind kind() {
        return settings.kind();
    }

    boolean isExclusive() {
        return settings.accessType() == AccessType.EXCLUSIVE;
    }

    boolean isPartitioned() {
        return settings.partitionCount() > 0;
    }

    boolean hasLastValueKey(ConfirmedMessage sent) {
        return sent.send().keyUse() == Send.KeyUse.LAST_VALUE
                && !settings.lastValueKey().isEmpty();
    }

    boolean ordersGroups() {
        return settings.groupOrderEnabled();
    }

    /** Records that the replay has not joined the live messages yet. */
    void markPostponed() {
        postponedThroughMsgId =
                copies.stream().mapToLong(copy -> copy.msgId).max().orElse(0);
    }

    /** Returns the copies, including those that a replay has set aside. */
    List<ExpectedCopy> allCopies() {
        return Stream.concat(copies.stream(), replay == null ? Stream.empty() : replay.setAside.stream())
                .toList();
    }

    boolean hasHadLimit() {
        return lowestLimit < Integer.MAX_VALUE;
    }

    void configure(EndpointSettings changed) {
        settings = changed;
        if (changed.maxRedelivery() > 0) {
            lowestLimit = Math.min(lowestLimit, changed.maxRedelivery());
        }
    }

    ExpectedRedelivery policy() {
        return new ExpectedRedelivery(settings);
    }

    boolean matches(Send send) {
        return ledger.diverts.exists(send.topic()) && matchesLogged(send);
    }

    /** A replay also follows the diverts of a queue that has been deleted since the send. */
    boolean matchesLogged(Send send) {
        return DivertLedger.selects(settings.selector(), send)
                && ledger.diverts.destinations(send).stream().anyMatch(this::matches);
    }

    private boolean matches(TopicName topic) {
        return topic.isQueueTopic()
                ? topic.queueName().equals(name)
                : filters.stream().anyMatch(filter -> filter.matches(topic));
    }

    /** Returns empty if the endpoint or the sender asked for the message to be deleted instead. */
    Optional<EndpointLedger> deadMessageQueue(ExpectedCopy copy) {
        return target(settings.deadMsgQueue(), copy);
    }

    /** Returns the queues that the broker may move a message to by itself. An expired one that has also failed has two. */
    List<EndpointLedger> possibleTargets(ExpectedCopy copy) {
        boolean mayHaveFailed = !copy.isExpired() || copy.maxAttempts > 0 || copy.rejectedStep >= 0;
        return Stream.concat(
                        target(settings.expiryMsgQueue(), copy).filter(queue -> copy.isExpired()).stream(),
                        deadMessageQueue(copy).filter(queue -> mayHaveFailed).stream())
                .distinct()
                .toList();
    }

    private Optional<EndpointLedger> target(Optional<EndpointName> queueName, ExpectedCopy copy) {
        return queueName
                .filter(queue -> copy.sent.send().isDmqEligible() || !settings.respectDmqEligibleEnabled())
                .flatMap(queue -> ledger.endpoint(queue.text()));
    }

    /** Whether a message that is moved here must be accepted.  */
    boolean mustAccept(ExpectedCopy copy) {
        long usedBytes =
                Send.totalBytes(Stream.concat(copies.stream(), Stream.of(copy)).map(each -> each.sent.send()));
        return settings.ingressEnabled() && usedBytes <= settings.maxSpoolBytes();
    }

    /** Whether the message must leave this endpoint when it is dead-lettered. */
    boolean canDeadLetter(ExpectedCopy copy) {
        return possibleTargets(copy).stream().allMatch(queue -> queue.mustAccept(copy));
    }

    /** Moves a message to the dead message queue, or deletes it if there is none. */
    void deadLetter(ExpectedCopy copy) {
        moveTo(deadMessageQueue(copy), copy);
    }

    void moveTo(Optional<EndpointLedger> target, ExpectedCopy copy) {
        remove(copy);
        target.ifPresent(queue -> queue.copies.add(copy.deadLetteredTo(queue)));
    }

    /**
     * Removes a copy. Removing a replayed copy also removes its original, so that a cancellation does not restore it.
     */
    void remove(ExpectedCopy copy) {
        if (replay != null && copy.replayed && copy.present) {
            replay.setAside.stream()
                    .filter(original -> original.msgId == copy.msgId)
                    .toList()
                    .forEach(this::discard);
        }
        discard(copy);
    }

    void discard(ExpectedCopy copy) {
        copy.present = false;
        copy.holder = null;
        copies.remove(copy);
        if (replay != null) {
            replay.setAside.remove(copy);
        }
    }

    List<Binding> activeBindings() {
        return bindings.stream()
                .filter(binding -> binding.open && settings.egressEnabled())
                .limit(isExclusive() ? 1 : Integer.MAX_VALUE)
                .toList();
    }

    Stream<Client> clients() {
        return bindings.stream().flatMap(binding -> binding.clients.stream());
    }
}
