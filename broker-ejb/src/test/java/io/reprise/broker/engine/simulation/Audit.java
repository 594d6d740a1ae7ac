package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.EndpointEntities;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that a confirmed message reaches its endpoints, and leaves one only for a cause that the manual names and a dry run predicted.
 * Unlike the {@link Ledger}, it does not predict what the broker does, so it holds under any configuration. It reads each commit, demands a
 * cause for each removal, and compares what remains with the broker's listings. The audited traces also check these rules:
 *
 * <ul>
 *   <li>An erasure completes through any faults. Its messages are then on no endpoint and in no row.
 *   <li>A drain adds each message once, in order and to one endpoint, even if the owner crashes within its commit.
 *   <li>A subscription keeps its latest subscriber's text until its topic or selector changes.
 *   <li>No new message passes the staged ones of a hold. They arrive in order when it is released, or are deleted with their endpoint.
 *   <li>A paused endpoint delivers nothing, and delivers again afterwards unless it was disabled before.
 *   <li>A pause waits for its endpoint's unfinished commits, also while their server cannot be asked, and not for those of other endpoints.
 * </ul>
 */
final class Audit implements Invariant {
    final AuditedConsumers consumers = new AuditedConsumers();
    final AuditedErasures erasures = new AuditedErasures();
    final AuditedCommits unfinished = new AuditedCommits();
    final AuditedPauses pauses = new AuditedPauses();
    final Map<Integer, AuditedWork> branches = new TreeMap<>();

    private final Ledger ledger;
    private final Queue<Commit> unread = new ConcurrentLinkedQueue<>();
    private final Map<Long, AuditedEndpoint> endpoints = new TreeMap<>();
    private final Map<Long, AuditedSend> confirmed = new HashMap<>();
    private final NavigableMap<Long, MessageSlot> logged = new TreeMap<>();
    private final Map<BranchId, List<MessageSlot>> reserved = new HashMap<>();
    private List<Object> configurationRows = List.of();
    private EndpointDirectory directory = new EndpointDirectory();
    private LongSupplier latestEpoch = () -> 0;
    private long epoch;

    private record Commit(long epoch, byte[] head, List<Object> configurationRows, long timeMillis) {}

    Audit(Ledger ledger) {
        this.ledger = ledger;
    }

    /** Starts reading the commits of a VPN that has no messages yet. */
    void watch(InMemoryVpnStore store) {
        configure(store.configuration(Object.class));
        latestEpoch = store::latestEpoch;
        store.onAppend(entry -> unread.add(
                new Commit(entry.epoch(), entry.head(), store.configuration(Object.class), ledger.nowMillis())));
    }

    Collection<AuditedEndpoint> endpoints() {
        catchUp();
        return List.copyOf(endpoints.values());
    }

    Optional<AuditedEndpoint> endpoint(String name) {
        return endpoints().stream()
                .filter(endpoint -> endpoint.config.name().equals(name))
                .findAny();
    }

    Optional<AuditedEndpoint> stagingQueue(EndpointConfig endpoint) {
        return endpoint(new EndpointKey(endpoint.kind(), endpoint.name()).stagingQueue());
    }

    /** Returns the matching messages of the replay log, by their ids. */
    Map<Long, AuditedSend> logged(Predicate<Send> selects) {
        return logged.keySet().stream()
                .filter(msgId -> selects.test(confirmed.get(msgId).send))
                .collect(Collectors.toMap(msgId -> msgId, confirmed::get));
    }

    void confirm(long msgId, AuditedSend sent) {
        confirmed.put(msgId, sent);
    }

    @Override
    public void observe(World world) {
        pauses.observe(world);
        consumers.receive(world);
        erasures.observe(world);
    }

    @Override
    public void checkIdle(World world) {
        for (AuditedEndpoint endpoint : endpoints()) {
            endpoint.compareWith(world.monitor());
            checkTotal(world, endpoint);
            NoteSubscriber.check(world, endpoint);
            consumers.checkProgress(world, endpoint);
            Violation.check(
                    !endpoint.config.isStagingQueue()
                            || endpoints().stream()
                                    .anyMatch(
                                            other -> stagingQueue(other.config).orElse(null) == endpoint),
                    "stranded hold",
                    "%s has no endpoint for %s",
                    endpoint,
                    endpoint.messages);
        }
    }

    private void checkTotal(World world, AuditedEndpoint endpoint) {
        long expected = Stream.concat(Stream.of(endpoint), stagingQueue(endpoint.config).stream())
                .mapToLong(part ->
                        part.countMessages() + reservedOn(part.config.id()).count())
                .sum();
        long total = world.deployment
                .broker(world.deployment.ownerNode())
                .routing()
                .endpoints(Caller.management(Broker.DEFAULT_VPN))
                .endpointStatistics(endpoint.config.kind(), endpoint.config.name())
                .totalMsgCount();
        Violation.check(total == expected, "total", "%s reports %d messages instead of %d", endpoint, total, expected);
    }

    void catchUp() {
        noteOverflows();
        for (Commit commit = unread.poll(); commit != null; commit = unread.poll()) {
            noteEpoch(commit.epoch);
            configure(commit.configurationRows);
            EntryHead head = EntryCodec.decode(commit.head);
            for (MessageSlot slot : head.messages()) {
                // A step can advance the clock between the decision of a background commit and its append.
                place(slot, head.lastTimeMillis());
            }
            // A copy may replace a message in its own commit, and a replay may end with the removal of its last copy.
            each(head, Effect.ReplayFed.class).forEach(this::addCopies);
            remove(new RemovalRules(head, directory, commit.timeMillis, ledger.step()));
            head.effects().forEach(this::apply);
            noteOverflows();
        }
        noteEpoch(latestEpoch.getAsLong());
    }

    /** A new owner does not know that a release had begun. */
    private void noteEpoch(long seen) {
        if (seen > epoch) {
            epoch = seen;
            endpoints.values().forEach(endpoint -> endpoint.releasing = false);
        }
    }

    private static <T> Stream<T> each(EntryHead head, Class<T> effect) {
        return head.effects().stream().filter(effect::isInstance).map(effect::cast);
    }

    private void configure(List<Object> rows) {
        if (!rows.equals(configurationRows)) {
            configurationRows = rows;
            directory = new EndpointDirectory();
            EndpointEntities.load(rows, directory, new RoutingTable());
            for (EndpointConfig config : directory.all()) {
                AuditedEndpoint endpoint = endpoints.computeIfAbsent(config.id(), id -> new AuditedEndpoint(config));
                if (endpoint.config.settings().egressEnabled()) {
                    endpoint.deliveringStep = ledger.step();
                }
                if (!endpoint.config.subscribesTo(
                        config.subscriptions(), config.settings().selector())) {
                    endpoint.subscriber = null;
                }
                endpoint.config = config;
            }
        }
    }

    private void place(MessageSlot slot, long nowMillis) {
        AuditedSend sent = confirmed.get(slot.rootMsgId());
        boolean published = sent != null && slot.alias() == null;
        if (published && sent.imported) {
            Violation.check(
                    !slot.logged()
                            && slot.placements().stream()
                                    .map(Placement::endpointId)
                                    .allMatch(sent.routes::containsKey),
                    "import was routed",
                    "%s",
                    slot);
        } else if (published) {
            publish(sent, slot, nowMillis);
        }
        for (Placement placement : slot.placements()) {
            AuditedEndpoint endpoint = endpoints.get(placement.endpointId());
            if (endpoint != null) {
                Violation.check(
                        sent != null, "unexpected message", "%s got %s without a confirmed send", endpoint, slot);
                AuditedMessage message = new AuditedMessage(sent, slot, 0, placement.expirationMillis());
                message.arrivedMillis = nowMillis;
                message.lastValueKey = (published
                                ? sent.routes.get(placement.endpointId())
                                : endpoint.config.settings())
                        .lastValueKey();

                endpoint.add(message);
            }
        }
    }

    private void publish(AuditedSend sent, MessageSlot slot, long nowMillis) {
        for (AuditedEndpoint endpoint : endpoints.values()) {
            EndpointConfig holding = directory.stagingQueues().of(endpoint.config);
            if (holding != null) {
                sent.applyHold(endpoint.config, endpoints.get(holding.id()), nowMillis);
            }
        }
        endpoints.values().forEach(endpoint -> sent.checkArrival(endpoint.config, slot));
        if (slot.logged()) {
            logged.put(slot.msgId(), slot);
        }
        if (sent.send.keyUse() == Send.KeyUse.SCHEDULE) {
            confirmed.forEach((msgId, earlier) -> earlier.withdrawn |=
                    msgId < slot.msgId() && earlier.hasScheduleKeyOf(sent) && earlier.deliveryTimeMillis > nowMillis);
        }
    }

    private void addCopies(Effect.ReplayFed fed) {
        AuditedEndpoint endpoint = endpoints.get(fed.endpointId());
        for (int i = 0; i < fed.msgIds().length; i++) {
            long msgId = fed.msgIds()[i];
            Violation.check(logged.containsKey(msgId), "replay added a message", "the id %d is not in the log", msgId);
            AuditedMessage copy = new AuditedMessage(
                    confirmed.get(msgId),
                    logged.get(msgId),
                    AckRef.replayOf(fed.generation()),
                    fed.expirationMillis()[i]);
            endpoint.replay.added(copy);
            endpoint.add(copy);
        }
        endpoint.replay.cursorMsgId = fed.cursorMsgId();
    }

    private void remove(RemovalRules rules) {
        Map<AuditedMessage, AuditedEndpoint> leaving = new HashMap<>();
        each(rules.commit(), Effect.Removed.class)
                .filter(removed -> endpoints.containsKey(removed.endpointId()))
                .forEach(removed -> {
                    AuditedEndpoint endpoint = endpoints.get(removed.endpointId());
                    for (long msgId : removed.msgIds()) {
                        AuditedMessage message = endpoint.find(AckRef.replayOf(removed.generation()), msgId);
                        rules.check(endpoint, message, removed.reason());
                        leaving.put(message, endpoint);
                    }
                });
        leaving.forEach((message, endpoint) -> endpoint.remove(message, ledger.step()));
    }

    private void apply(Effect effect) {
        if (effect instanceof Effect.ReplayStarted started) {
            AuditedEndpoint endpoint = endpoints.get(started.endpointId());
            endpoint.replay = endpoint.requestedReplay;
            endpoint.replay.cursorMsgId = started.fromMsgId();
            endpoint.replay.started();
        } else if (effect instanceof Effect.ReplayJoined joined) {
            endpoints.get(joined.endpointId()).replay.joined();
        } else if (effect instanceof Effect.ReplayEnded ended) {
            AuditedEndpoint endpoint = endpoints.get(ended.endpointId());
            endpoint.replay.ended(ended.failure()).forEach(message -> endpoint.remove(message, ledger.step()));
            endpoint.replay = null;
        } else if (effect instanceof Effect.EndpointDeleted deleted) {
            endpoints.remove(deleted.endpointId()).checkDeletion();
        } else if (effect instanceof Effect.Erased erased) {
            for (long msgId : erased.loggedMsgIds()) {
                Violation.check(confirmed.get(msgId).erased, "erased without a request", "the id %d", msgId);
                logged.remove(msgId);
            }
        } else if (effect instanceof Effect.Trimmed trimmed) {
            logged.headMap(trimmed.throughMsgId(), true).clear();
        } else if (effect instanceof Effect.BranchPrepared prepared) {
            reserved.put(prepared.branch(), prepared.work().messages());
        } else if (effect instanceof Effect.BranchDecided decided) {
            reserved.remove(decided.branch());
        }
    }

    private void noteOverflows() {
        endpoints.values().forEach(endpoint -> {
            if (endpoint.overflows()) {
                endpoint.overflowStep = ledger.step();
            }
        });
    }

    private Stream<MessageSlot> reservedOn(long endpointId) {
        return reserved.values().stream().flatMap(List::stream).filter(slot -> slot.isPlacedOn(endpointId));
    }
}
