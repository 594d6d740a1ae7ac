package io.reprise.broker.web.simulation;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.mqtt.MqttSessions;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** The VPN of one round, administered through any running node. Thread-safe. */
final class Vpn {
    static final String DEAD = "#DEAD_MSG_QUEUE";
    static final String LOG = "log";
    static final List<String> QUEUES = List.of("a", "b", "c");
    static final List<String> TOPICS = List.of("t/0", "t/1");
    static final List<String> DESTINATIONS = Stream.concat(
                    TOPICS.stream(), QUEUES.stream().map(queue -> TopicName.QUEUE_PREFIX + queue))
            .toList();
    static final String SELECTOR = "k <> 1";

    private static final Set<ErrorCode> UNAVAILABLE = Set.of(
            ErrorCode.VPN_DOWN,
            ErrorCode.VPN_STARTING,
            ErrorCode.STEPPED_DOWN,
            ErrorCode.OUTCOME_UNKNOWN,
            ErrorCode.NOT_STORED,
            ErrorCode.DATABASE_UNAVAILABLE,
            ErrorCode.BACK_PRESSURE,
            ErrorCode.LIVE_OWNER_EXISTS);

    final String name;
    final Nodes nodes;
    final Caller administrator;

    private final Dice dice;

    Vpn(String name, Nodes nodes, Dice dice) {
        this.name = name;
        this.nodes = nodes;
        this.dice = dice;
        administrator = Caller.management(name);
    }

    /** The topic endpoints are durable subscriptions, which are named {@code <client id>.<name>}. */
    static EndpointKind kind(String endpoint) {
        return endpoint.contains(".") ? EndpointKind.TOPIC_ENDPOINT : EndpointKind.QUEUE;
    }

    BrokerSpi broker() {
        return nodes.broker(dice);
    }

    /** Repeats a call until it succeeds or is refused for a reason other than an outage. */
    <T> T call(Function<AdministrationSpi, T> call) {
        long deadlineMillis = Journal.now() + Round.TIMEOUT.toMillis();
        while (true) {
            try {
                return call.apply(broker().administration(name));
            } catch (BrokerException e) {
                if (!UNAVAILABLE.contains(e.code())) {
                    throw e;
                } else if (Journal.now() > deadlineMillis) {
                    throw new AssertionError("The VPN stays unavailable", e);
                }
                dice.pause(50);
            }
        }
    }

    void run(Consumer<AdministrationSpi> action) {
        call(administration -> {
            action.accept(administration);
            return true;
        });
    }

    List<String> endpoints() {
        return Stream.of(EndpointKind.values())
                .flatMap(kind -> call(administration -> administration.endpoints(kind, "", 100)).stream())
                .map(EndpointView::name)
                .toList();
    }

    Optional<EndpointView> endpoint(String endpoint) {
        return call(administration -> administration.endpoint(kind(endpoint), endpoint));
    }

    EndpointStatistics statistics(String endpoint) {
        return call(administration -> administration.endpointStatistics(kind(endpoint), endpoint));
    }

    ReplayStatus replayStatus(String endpoint) {
        return call(administration -> broker().replay().status(administrator, kind(endpoint), endpoint));
    }

    /** Waits for the commit in progress. An event bears the time at which its commit began, which can be before its request. */
    void awaitNextCommit() {
        run(administration -> broker().vpn(name).preparedBranches());
    }

    void create() {
        broker().createVpn(VpnName.of(name), VpnSettings.OPEN.with(Configuration.HISTORY));
        BrokerNode.await(
                "every node serves " + name,
                () -> nodes.running().stream()
                        .allMatch(node -> node.broker.vpnNames().contains(name)
                                && node.broker.health().stream().allMatch(HealthCheck::up)));
    }

    void delete() {
        MqttSessions sessions = MqttSessions.of(nodes.broker(dice));
        sessions.clientIds(name).forEach(clientId -> sessions.delete(name, clientId));
        endpoints().stream()
                .filter(endpoint -> !endpoint.equals(DEAD))
                .forEach(endpoint -> run(administration -> administration.deleteEndpoint(kind(endpoint), endpoint)));
        run(administration -> administration.purge(EndpointKind.QUEUE, DEAD));
        run(administration -> administration.deleteReplayLog(LOG, -1));
        run(administration -> broker().deleteVpn(name, -1));
    }
}
