package io.reprise.broker.engine.simulation;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The expected state of the broker: the messages that each endpoint must deliver, and the content of the replay log.
 */
final class Ledger {
    /** The {@link #tick} of each restore point, by name. */
    final Map<String, Long> restorePoints = new TreeMap<>();

    /** Orders acknowledgements, restore points and the starts of recoveries. */
    long tick;

    static final String DEAD = "dead";
    static final String PARK = "park";

    /** Every confirmed message, in the VPN's order. */
    final List<ConfirmedMessage> confirmed = new ArrayList<>();

    /** Every direct message, in the order of sending. */
    final List<ConfirmedMessage> direct = new ArrayList<>();

    /** The stored copies of direct messages. */
    final List<ConfirmedMessage> promoted = new ArrayList<>();

    /** How many of the direct messages preceded the last writing of snapshots. */
    int flushedDirect;

    /** The direct messages whose snapshot a crash may have lost. */
    final Set<ConfirmedMessage> unflushedAtCrash = new HashSet<>();

    /** The retained messages that preceded a deletion of their snapshot. */
    final Set<ConfirmedMessage> deletedSnapshots = new HashSet<>();

    /** The numbers of the messages that were sent again after they were stored. */
    final Set<Integer> resent = new HashSet<>();

    /** The accepted sequences of the publisher id in {@link PublisherSteps}, by whether its user is the restricted one. */
    final Map<Boolean, NavigableSet<Long>> sequences = Map.of(false, new TreeSet<>(), true, new TreeSet<>());

    /** The duplicate ids that the broker remembers, oldest first. */
    final List<Integer> duplicateIds = new ArrayList<>();

    /** The scheduled messages that were replaced or cancelled. */
    final Set<ConfirmedMessage> withdrawn = new HashSet<>();

    /** Since when the database has refused to delete content that exceeds the disk bound, or 0. */
    long reclaimBlockedMillis;

    /** Whether the database has lost a commit. */
    boolean lostCommit;

    /** The last step that left the broker idle for long enough to reclaim space. */
    int lastIdleStep = -1;

    final DivertLedger diverts = new DivertLedger(this);

    boolean keepsMessageHistory;
    boolean logging = true;
    boolean mayPublish = true;
    boolean maySubscribe = true;

    /** Sorted by name, so that an endpoint precedes its dead message queue. */
    private final Map<String, EndpointLedger> endpoints = new TreeMap<>();

    private final InstantSource clock;
    private long trimmedThroughMsgId;
    private int step;

    Ledger(InstantSource clock) {
        this.clock = clock;
    }

    long nowMillis() {
        return clock.millis();
    }

    void beginStep() {
        step++;
    }

    int step() {
        return step;
    }

    void add(EndpointLedger endpoint) {
        endpoints.put(endpoint.name, endpoint);
    }

    Optional<EndpointLedger> endpoint(String name) {
        return Optional.ofNullable(endpoints.get(name));
    }

    Collection<EndpointLedger> endpoints() {
        return endpoints.values();
    }

    long lastMsgId() {
        return confirmed.isEmpty() ? 0 : confirmed.get(confirmed.size() - 1).msgId();
    }

    /** Returns the guaranteed and the direct messages. */
    Stream<ConfirmedMessage> published() {
        return Stream.concat(confirmed.stream(), direct.stream());
    }

    Optional<ConfirmedMessage> published(int number) {
        return published().filter(sent -> sent.send().number() == number).findFirst();
    }

    List<ConfirmedMessage> logged() {
        return loggedAfter(trimmedThroughMsgId);
    }

    /** Includes the messages that have been trimmed. */
    List<ConfirmedMessage> loggedAfter(long msgId) {
        return Stream.concat(confirmed.stream(), promoted.stream())
                .filter(sent -> sent.msgId() > msgId && sent.logged())
                .sorted(Comparator.comparingLong(ConfirmedMessage::msgId))
                .toList();
    }

    void trimThrough(ConfirmedMessage last) {
        trimmedThroughMsgId = last.msgId();
    }

    /** Records a trim that the broker could not postpone for a replay. */
    void forceTrimThrough(ConfirmedMessage last) {
        trimThrough(last);
        endpoints().stream()
                .filter(endpoint -> endpoint.replay != null)
                .forEach(endpoint -> endpoint.replay.forcedTrimMsgId = last.msgId());
    }
}
