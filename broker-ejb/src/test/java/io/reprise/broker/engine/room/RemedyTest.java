package io.reprise.broker.engine.room;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each refusal and alarm names what takes the room, and doing what it says lets the refused send succeed. */
class RemedyTest extends RoomFixture {
    private static final long LIMIT_BYTES = 100_000;

    private Message refused = grouped().build();

    RemedyTest() {
        super(TestVpn.start(settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES)));
    }

    private static MessageBuilder grouped() {
        return message(STALLED, 100).property("JMSXGroupID", "customer");
    }

    private void flood(MessageBuilder message, int perCommit) {
        refused = message.build();
        send(20_000, perCommit, message);
    }

    private void assertRemedyWorks(AlarmCode alarm, String holder, String remedy, Runnable follow) {
        assertThat(List.of(((Rejected) broker.publish(refused)).text(), alarm(alarm)))
                .allSatisfy(text -> assertThat(text).contains(holder + " takes the most", "to make room, " + remedy));

        follow.run();

        broker.publish(refused).orThrow();
        assertThat(alarm(alarm)).isEmpty();
    }

    private AlarmCode fillUp(boolean reserve) {
        reserveATenthOf(1);
        flood(reserve ? message(STALLED, 5_000) : grouped(), reserve ? 1 : 100);
        return reserve ? AlarmCode.VPN_SPOOL_FILLING : AlarmCode.HEAP_FILLING;
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void waitingMessagesAreConsumedOrDeleted(boolean reserve, boolean consume) {
        AlarmCode alarm = fillUp(reserve);

        assertRemedyWorks(
                alarm,
                "queue 'invoices'",
                "consume or delete its " + broker.spooled(STALLED) + " waiting messages",
                consume ? () -> broker.drain(broker.consume(STALLED)) : () -> purge(STALLED));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deadLettersAreDeletedFromTheirQueue(boolean reserve) {
        AlarmCode alarm = fillUp(reserve);
        long count = broker.administration.messages(QUEUE, STALLED).deadLetter("");

        assertRemedyWorks(
                alarm,
                "queue 'invoices'",
                "delete its " + count + " dead letters on queue '" + DMQ + "'",
                () -> purge(DMQ));
    }

    @Test
    void heldMessagesSayThatTheHeapKeepsThemAndAreDeleted() {
        flood(message(STALLED, 100).ttlMillis(TTL.toMillis()), 500);
        expire();
        long held = broker.spooled(STALLED);

        assertThat(List.of(
                        alarm(AlarmCode.MESSAGES_HELD),
                        broker.administration
                                .messages(QUEUE, STALLED)
                                .after(0, 1)
                                .get(0)
                                .heldReason()))
                .allSatisfy(text -> assertThat(text)
                        .contains("no heap for more dead letters", "consume or delete those on queue '" + DMQ + "'"));
        purge(DMQ);
        expire();
        assertThat(broker.spooled(STALLED)).isLessThan(held);

        assertRemedyWorks(
                AlarmCode.HEAP_FILLING,
                "queue 'invoices'",
                "delete its " + broker.spooled(STALLED) + " held messages, and delete its " + broker.spooled(DMQ)
                        + " dead letters on queue '" + DMQ + "'",
                () -> List.of(STALLED, DMQ).forEach(this::purge));
        assertThat(alarm(AlarmCode.MESSAGES_HELD)).isEmpty();
    }

    @Test
    void snapshotsAreDeleted() {
        fill(i -> message("prices/" + i, 100).retained(true));
        refused = message("prices/new", 100).retained(true).build();

        assertRemedyWorks(
                AlarmCode.HEAP_FILLING,
                "the table of subjects",
                "delete snapshots",
                () -> IntStream.range(0, 100)
                        .forEach(i -> broker.vpn.live().deleteSnapshot(TopicName.of("prices/" + i))));
    }

    @Test
    void delayedTopicMessagesBecomeDue() {
        flood(message("reminders", 100).deliveryTimeMillis(broker.clock.millis() + TTL.toMillis()), 100);

        assertRemedyWorks(
                AlarmCode.HEAP_FILLING,
                "the table of subjects",
                "delete snapshots, or wait until the delayed topic messages are due",
                () -> {
                    expire();
                    Awaitility.await()
                            .pollInterval(Duration.ofMillis(5))
                            .until(() -> usage().memory().keptBytes() < LIMIT_BYTES / 2);
                });
    }

    @Test
    void fewerDuplicateIdsAreKept() {
        send(100, 100, grouped());
        sendDuplicateIds(0, 3_500);

        assertRemedyWorks(
                AlarmCode.HEAP_FILLING,
                "the table of duplicate ids and schedule keys",
                "lower the VPN's maxDuplicateIds, which takes effect as new ids arrive",
                () -> {
                    broker.administration.changeVpn(VpnSettings.DEFAULTS.with(Map.of("maxDuplicateIds", 1_000)), -1);
                    sendDuplicateIds(3_500, 3_600);
                });
    }

    private void sendDuplicateIds(int from, int to) {
        WorkUnit unit = new WorkUnit();
        IntStream.range(from, to)
                .forEach(id -> unit.publish(message("unread", 100)
                        .property("_AMQ_DUPL_ID", "id" + id)
                        .build()));
        broker.vpn.commit(unit).orThrow();
    }

    @Test
    void aRefusalNamesTheOtherQueueThatTakesTheRoom() {
        createStalled("parcels");
        broker.vpn
                .commit(new WorkUnit()
                        .withPublishes(Collections.nCopies(
                                24_000, message("parcels", 100).build())))
                .orThrow();
        flood(grouped(), 100);

        assertRemedyWorks(
                AlarmCode.HEAP_FILLING,
                "queue 'parcels'",
                "consume or delete its 24000 waiting messages",
                () -> purge("parcels"));
    }

    @Test
    void aRefusalSaysNothingOfTheOtherVpnThatTakesTheRoom() {
        try (InMemoryBroker server = InMemoryBroker.start(
                InstantSource.system(), settings -> settings.withBacklogMemoryBytes(LIMIT_BYTES))) {
            server.broker().createVpn(new VpnName("hr"), VpnSettings.DEFAULTS);
            Map.of("hr", 3_500, Broker.DEFAULT_VPN, 200).forEach((vpn, count) -> {
                server.broker()
                        .administration(vpn)
                        .createEndpoint(QUEUE, STALLED, EndpointSettings.standard(QUEUE), TestVpn.filters(STALLED));
                server.broker()
                        .vpn(vpn)
                        .commit(new WorkUnit().withPublishes(Collections.nCopies(count, refused)))
                        .orThrow();
            });

            assertThat(((Rejected) server.vpn().commit(WorkUnit.publishing(refused))).text())
                    .contains(
                            "in this VPN, queue 'invoices' takes the most",
                            "consume or delete its 200 waiting messages")
                    .doesNotContain("'hr'");
            server.broker().administration("hr").messages(QUEUE, STALLED).delete("");

            server.vpn().commit(WorkUnit.publishing(refused)).orThrow();
        }
    }

    @Test
    void theHeapThatTheAlarmGivesHoldsTwiceAsMuch() {
        flood(grouped(), 100);

        Matcher need = Pattern.compile("at least -Xmx(\\d+)m and reprise.engine.backlogMemory=(\\d+)")
                .matcher(alarm(AlarmCode.HEAP_FILLING));

        assertThat(need.find()).isTrue();
        assertThat(List.of(
                        BacklogMemory.limitFor(Long.parseLong(need.group(1)) << 20),
                        Long.parseLong(need.group(2)) << 20))
                .allMatch(limitBytes -> limitBytes >= 2 * usage().memory().usedBytes());
    }
}
