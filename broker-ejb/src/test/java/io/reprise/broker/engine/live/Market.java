package io.reprise.broker.engine.live;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.testing.SubscriberTable;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import io.reprise.broker.model.topic.FilterSet;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Publishes prices on a {@link LiveEngineFixture}, and connects subscribers that build a table of them. */
final class Market {
    final LiveEngineFixture fixture;
    private final Set<String> subjects = new HashSet<>();
    private int lastPrice;

    Market(int pageSize) {
        fixture = new LiveEngineFixture(Inbox.Bounds.DEFAULT, pageSize);
    }

    void set(DeliveryMode mode, IntStream numbers) {
        numbers.forEach(number -> set(mode, "p/" + number));
    }

    void set(DeliveryMode mode, String subject) {
        publish(LiveEngineFixture.message(subject, "" + ++lastPrice, true, mode));
    }

    void deleteByMqtt(DeliveryMode mode, String subject) {
        publish(Message.to(TopicName.of(subject))
                .deliveryMode(mode)
                .retained(true)
                .envelope(new Envelope(Envelope.Protocol.MQTT, new byte[0]))
                .build());
    }

    void delete(String subject) {
        fixture.engine.deleteSnapshot(TopicName.of(subject));
        fixture.executor.runAll();
    }

    void publish(Message message) {
        subjects.add(message.topic().text());
        if (message.deliveryMode().isGuaranteed()) {
            fixture.publish(List.of(message));
        } else {
            fixture.engine.publish(message);
        }
        fixture.executor.runAll();
    }

    /** Lets time pass, and runs the background tasks. */
    void pass(int seconds) {
        fixture.engine.flush();
        fixture.executor.runAll();
        fixture.clock.advance(Duration.ofSeconds(seconds));
        fixture.engine.evictExpired();
    }

    void restart() {
        pass(0);
        fixture.engine.end("restart");
        fixture.restart();
    }

    TableClient connect(Rules rules) {
        return connect(rules, Duration.ZERO, LiveRequest.DEFAULT_BUFFER_MESSAGES, "p/>");
    }

    TableClient connect(Rules rules, Duration conflation, int buffer, String... patterns) {
        List<TopicFilter> filters = TestVpn.filters(patterns);
        SubscriberTable table = new SubscriberTable(rules);
        if (rules != Rules.MIRROR) {
            return TableClient.plain(
                    table,
                    (start, ready) -> fixture.subscribe(
                            new LiveRequest(filters, start, conflation, buffer, buffer * 100L, "c"), ready));
        }
        return TableClient.mirror(table, (after, ready) -> {
            MirrorSubscription mirror = fixture.engine.mirror(
                    new MirrorRequest(filters, after, conflation, buffer, "c"), ready, ClientCounters.ANONYMOUS);
            fixture.executor.runAll();
            return mirror;
        });
    }

    Map<String, String> snapshots(String... patterns) {
        FilterSet filters = new FilterSet(TestVpn.filters(patterns));
        Map<String, String> snapshots = new HashMap<>();
        subjects.stream()
                .filter(subject -> filters.matches(TopicName.of(subject)))
                .forEach(subject -> snapshots.computeIfAbsent(subject, fixture::snapshot));
        return snapshots;
    }

    /** Lets the client read everything, checks its table, and returns its events since the last check. */
    List<String> check(TableClient client) {
        List<String> events = client.drain();
        client.table.check(snapshots("p/>"));
        return events;
    }
}
