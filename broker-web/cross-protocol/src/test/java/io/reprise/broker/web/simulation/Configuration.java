package io.reprise.broker.web.simulation;

import io.reprise.broker.engine.simulation.ConfigurationChanges;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Changes the VPN's objects with values from the attribute tables, and records their settings. Used by the operator's thread. */
final class Configuration {
    /** The audit reads the message history, so these two attributes keep their values. */
    static final Map<String, Object> HISTORY = Map.of("maxMsgHistoryUsage", 1_000, "msgHistoryExpireTime", 86_400);

    private static final ObjectName PROFILE = ObjectName.of(ObjectKind.ACL_PROFILE, "client");
    private static final ObjectName USER = ObjectName.of(ObjectKind.CLIENT_USERNAME, "client");

    static final List<ObjectName> DIVERTS =
            List.of(ObjectName.of(ObjectKind.DIVERT, "d0"), ObjectName.of(ObjectKind.DIVERT, "d1"));

    private static final String FILTERS = "filters";
    private static final String WHEN_FULL = EndpointAttributes.REJECT_MSG_TO_SENDER.toString();
    private static final ConfigurationChanges CHANGES =
            new ConfigurationChanges(List.of("c"), Vpn.DESTINATIONS, Vpn.SELECTOR, "k", "client");
    private static final ReplayLogSettings LOG = ReplayLogSettings.DEFAULTS.with(
            Map.of("maxSpoolUsage", 100, "ingressEnabled", true, "egressEnabled", true));

    final SettingsHistory history = new SettingsHistory();

    private final Round round;
    private final Vpn vpn;
    private final Dice dice;
    private final Map<String, EndpointSettings> initialSettings = new LinkedHashMap<>();

    /** Most changes outside an endpoint stop all traffic, so they last only a few steps. */
    private final Deque<Runnable> undo = new ArrayDeque<>();

    Configuration(Round round, Dice dice) {
        this.round = round;
        this.dice = dice;
        vpn = round.vpn;
    }

    void create() {
        vpn.run(administration -> administration.createReplayLog(Vpn.LOG, LOG));
        createObject(
                PROFILE,
                Map.of(
                        "clientConnectDefaultAction",
                        "allow",
                        "publishTopicDefaultAction",
                        "allow",
                        "subscribeTopicDefaultAction",
                        "allow"));
        createObject(USER, Map.of("enabled", true, "aclProfileName", PROFILE.name()));
        patch(Vpn.DEAD, Map.of("permission", "consume"));
        adoptNewEndpoint();
        for (String queue : Vpn.QUEUES) {
            initialSettings.put(
                    queue,
                    EndpointSettings.standard(EndpointKind.QUEUE)
                            .with(Map.of(
                                    "maxRedelivery", 0,
                                    "accessType", dice.pick("exclusive", "non-exclusive", "non-exclusive"),
                                    "groupOrderEnabled", dice.percent(30),
                                    "respectMsgPriorityEnabled", dice.percent(50))));
            createQueue(queue);
        }
    }

    /** Starts to track an endpoint that the broker or a client has created, and returns its name. */
    Optional<String> adoptNewEndpoint() {
        Optional<String> added = vpn.endpoints().stream()
                .filter(name -> !initialSettings.containsKey(name))
                .findFirst();
        added.filter(EndpointName::isMqtt).ifPresent(this::keepSessionWhenFull);
        added.ifPresent(name -> {
            initialSettings.put(name, vpn.endpoint(name).orElseThrow().settings());
            recordEndpoint(name, 0);
        });
        return added;
    }

    /** The audit follows each MQTT session through the whole round, so a full queue must be skipped instead of ending it. */
    private void keepSessionWhenFull(String queue) {
        EndpointSettings skipped = vpn.endpoint(queue).orElseThrow().settings().with(Map.of(WHEN_FULL, "never"));
        vpn.run(administration -> administration.changeEndpoint(EndpointKind.QUEUE, queue, skipped, -1));
    }

    List<String> endpoints() {
        return List.copyOf(initialSettings.keySet());
    }

    void changeEndpoint(String endpoint) {
        Map<String, Object> change = CHANGES.draw(dice.random(), ConfigurationChanges.table(Vpn.kind(endpoint)));
        if (EndpointName.isMqtt(endpoint) && change.containsKey(WHEN_FULL)) {
            return;
        }
        // The subscriber would answer another selector by recreating its subscription.
        if (Vpn.kind(endpoint) == EndpointKind.QUEUE || !change.containsKey("selector")) {
            patchForAWhile(endpoint, change);
        }
    }

    /** Lowers the quota to what the endpoint holds. */
    void fill(String endpoint) {
        long bytes = Math.max(500, vpn.statistics(endpoint).spooledBytes());
        patchForAWhile(
                endpoint, Map.of("maxMsgSpoolBytes", bytes, "overflowPolicy", dice.pick("reject", "discardOld")));
    }

    private void patchForAWhile(String endpoint, Map<String, Object> change) {
        patch(endpoint, change);
        if (dice.percent(50)) {
            Map<String, Object> initial =
                    new HashMap<>(initialSettings.get(endpoint).toMap());
            initial.keySet().retainAll(change.keySet());
            undo.addLast(() -> patch(endpoint, initial));
        }
    }

    private void patch(String endpoint, Map<String, Object> change) {
        EndpointSettings before = vpn.endpoint(endpoint).orElseThrow().settings();
        onEndpoint(
                endpoint,
                "sets " + change + " on",
                administration -> administration.changeEndpoint(Vpn.kind(endpoint), endpoint, before.with(change), -1));
    }

    void toggleSubscription(String queue) {
        TopicFilter filter = TopicFilter.of(dice.pick("t/0", "t/1", "t/>"));
        if (vpn.endpoint(queue).orElseThrow().subscriptions().contains(filter)) {
            onEndpoint(
                    queue,
                    "removes " + filter + " from",
                    administration -> administration.removeSubscription(EndpointKind.QUEUE, queue, filter));
        } else {
            onEndpoint(
                    queue,
                    "adds " + filter + " to",
                    administration -> administration.addSubscription(EndpointKind.QUEUE, queue, filter));
        }
    }

    void recreateQueue(String queue) {
        onEndpoint(queue, "deletes", administration -> administration.deleteEndpoint(EndpointKind.QUEUE, queue));
        createQueue(queue);
    }

    private void createQueue(String queue) {
        List<TopicFilter> filters = List.of(TopicFilter.of(dice.pick("t/0", "t/1", "t/>")));
        onEndpoint(
                queue,
                "creates, with " + filters + ",",
                administration ->
                        administration.createEndpoint(EndpointKind.QUEUE, queue, initialSettings.get(queue), filters));
    }

    private void onEndpoint(String endpoint, String verb, Consumer<AdministrationSpi> change) {
        recordEndpoint(endpoint, apply(verb + " " + endpoint, change));
    }

    private void recordEndpoint(String endpoint, long requestedMillis) {
        Map<String, Object> values = new LinkedHashMap<>();
        vpn.endpoint(endpoint).ifPresent(view -> {
            values.putAll(view.settings().toMap());
            values.put(
                    FILTERS,
                    Stream.concat(
                                    view.subscriptions().stream(),
                                    Stream.of(TopicFilter.of(TopicName.QUEUE_PREFIX + endpoint)))
                            .toList());
        });
        history.changed(endpoint, requestedMillis, values);
        round.journal.note("settings", endpoint + " " + values);
    }

    /** Returns whether an endpoint with these recorded values subscribes to the topic. */
    static boolean attracts(Map<String, Object> values, String topic) {
        return values.get(FILTERS) instanceof List<?> filters
                && filters.stream().anyMatch(filter -> ((TopicFilter) filter).matches(TopicName.of(topic)));
    }

    /** Returns whether the clients lost the right to subscribe at some time. A subscription then discards what they may not read. */
    boolean forbadeSubscribing() {
        return history.mayHave(
                PROFILE.label(), 0, Long.MAX_VALUE, SettingsHistory.is("subscribeTopicDefaultAction", "disallow"));
    }

    void addOrDeleteDivert(String source) {
        ObjectName divert = dice.oneOf(DIVERTS);
        if (find(divert).isPresent()) {
            onObject(divert, "deletes", objects -> objects.delete(divert, -1));
        } else {
            createObject(
                    divert,
                    Map.of(
                            "enabled",
                            true,
                            "exclusive",
                            dice.percent(70),
                            "sourceTopic",
                            source,
                            "targetTopic",
                            dice.oneOf(Vpn.DESTINATIONS)));
        }
    }

    void recreateLog() {
        apply("deletes the log", administration -> administration.deleteReplayLog(Vpn.LOG, -1));
        apply("creates the log", administration -> administration.createReplayLog(Vpn.LOG, LOG));
    }

    void changeAnyOtherObject() {
        switch (dice.below(4)) {
            case 0 ->
                setBriefly(
                        VpnAttributes.ALL,
                        change -> apply(
                                "sets " + change + " on the VPN",
                                administration -> administration.changeVpn(
                                        VpnSettings.DEFAULTS.with(change).with(HISTORY), -1)));
            case 1 ->
                setBriefly(
                        ReplayLogAttributes.ALL,
                        change -> apply(
                                "sets " + change + " on the log",
                                administration -> administration.changeReplayLog(Vpn.LOG, LOG.with(change), -1)));
            default ->
                find(dice.pick(PROFILE, USER, DIVERTS.get(0), DIVERTS.get(1))).ifPresent(this::changeObject);
        }
    }

    private void changeObject(ObjectView before) {
        ObjectName name = before.name();
        setBriefly(
                name.kind().attributes(),
                change -> onObject(
                        name,
                        "sets " + change + " on",
                        objects -> objects.change(name, before.values().with(change), -1)));
    }

    /** @param setter restores the earlier settings if it is given no change */
    private void setBriefly(AttributeList table, Consumer<Map<String, Object>> setter) {
        setter.accept(CHANGES.draw(dice.random(), table));
        undo.addFirst(() -> setter.accept(Map.of()));
    }

    private Optional<ObjectView> find(ObjectName name) {
        return vpn.call(administration -> administration.objects().find(name));
    }

    private void createObject(ObjectName name, Map<String, Object> values) {
        onObject(
                name,
                "creates, with " + values + ",",
                objects ->
                        objects.create(name, name.kind().attributes().defaults().with(values)));
    }

    private void onObject(ObjectName name, String verb, Consumer<VpnObjects> change) {
        long requestedMillis =
                apply(verb + " " + name.label(), administration -> change.accept(administration.objects()));
        history.changed(
                name.label(),
                requestedMillis,
                find(name).map(view -> view.values().toMap()).orElse(Map.of()));
    }

    void undoSome() {
        if (!undo.isEmpty() && dice.percent(45)) {
            undo.remove().run();
        }
    }

    /** Restores the settings under which the clients can drain every endpoint. */
    void reset() {
        undo.forEach(Runnable::run);
        initialSettings.forEach((endpoint, initial) -> {
            EndpointSettings settings =
                    withTypeOf(vpn.endpoint(endpoint).orElseThrow().settings(), initial);
            onEndpoint(
                    endpoint,
                    "resets",
                    administration -> administration.changeEndpoint(Vpn.kind(endpoint), endpoint, settings, -1));
        });
    }

    /** The broker refuses to change a queue's type during a replay, and its partitions while it has messages. */
    private static EndpointSettings withTypeOf(EndpointSettings current, EndpointSettings settings) {
        if (current.partitionCount() > 0) {
            return settings.shared().with(Map.of("partitionCount", current.partitionCount()));
        }
        return current.isLastValueQueue() ? settings.with(EndpointAttributes.MAX_SPOOL_USAGE, 0L) : settings;
    }

    /** Returns the time of the request. */
    private long apply(String description, Consumer<AdministrationSpi> change) {
        long requestedMillis = Journal.now();
        round.journal.note("operator", description);
        try {
            vpn.run(change);
            round.count("changes");
        } catch (BrokerException e) {
            refused(e);
        }
        return requestedMillis;
    }

    void refused(BrokerException refusal) {
        round.journal.note("operator", "was refused: " + refusal.getMessage());
        if (refusal.code() == ErrorCode.INTERNAL_ERROR) {
            round.journal.violation("The operator got an internal error", refusal);
        }
    }
}
