package io.reprise.broker.engine.live;

import static io.reprise.broker.model.message.DeliveryMode.DIRECT;
import static io.reprise.broker.model.message.DeliveryMode.PERSISTENT;
import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.testing.Samples;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the table that a subscriber builds, after each way of missing messages. */
class LastValuesTest {
    private final Market market = new Market(LiveEngine.PAGE_SIZE);
    private final Random random = new Random(Seeds.seed());

    private TableClient connect(Rules rules, int subjects) {
        market.set(PERSISTENT, range(0, subjects));
        TableClient client = market.connect(rules);
        market.check(client);
        return client;
    }

    private void burst(DeliveryMode mode) {
        market.set(mode, range(0, 2_500).map(i -> 0));
    }

    @ParameterizedTest
    @EnumSource
    void burstBeyondTheHistoryKeepsTheOtherPrices(Rules rules) {
        TableClient client = connect(rules, 100);

        burst(PERSISTENT);

        assertThat(market.check(client)).endsWith(rules == Rules.MIRROR ? "LIVE" : "DATA_RESYNC");
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void rebuiltTableLacksThePricesThatMqttDeletedBeforeAndDuringTheResync(DeliveryMode mode) {
        TableClient client = connect(Rules.REBUILD_AT_RESYNC, 100);
        burst(PERSISTENT);
        market.deleteByMqtt(mode, "p/7");
        client.read(1_050);

        market.deleteByMqtt(mode, "p/1");
        market.deleteByMqtt(mode, "p/10");
        market.set(mode, "p/10");
        burst(PERSISTENT);

        assertThat(market.check(client)).containsOnlyOnce("DATA_RESYNC");
    }

    @ParameterizedTest
    @CsvSource({"REBUILD_AT_RESYNC,600", "REBUILD_AT_RESYNC,6000", "MIRROR,600", "MIRROR,6000"})
    void slowLinkWithoutHistoryReachesTheLiveMessages(Rules rules, int subjects) {
        market.fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, 0L);
        market.set(PERSISTENT, range(0, subjects));
        TableClient client = market.connect(rules, Duration.ZERO, 50, "p/>");

        do {
            market.set(PERSISTENT, random.ints(15, 0, subjects));
            market.set(DIRECT, random.ints(5, 0, subjects));
            assertThat(client.events.size()).isLessThan(3 * subjects);
        } while (client.read(60));

        market.check(client);
    }

    @Test
    void subscriberThatIsSlowerThanItsSubjectsStillGetsAStatus() {
        market.fixture.set(VpnAttributes.CACHE_EXPIRE_TIME, 0L);
        TableClient client = market.connect(Rules.REBUILD_AT_RESYNC, Duration.ZERO, 5, "p/>");

        for (int i = 0; i < 30; i++) {
            market.set(PERSISTENT, range(0, 50));
            client.read(10);
        }

        assertThat(client.events).contains("DATA_RESYNC");
        market.check(client);
    }

    @ParameterizedTest
    @CsvSource({"100,false", "100,true", "1000,false", "1000,true"})
    void reconnectionSendsOnlyTheDirectPricesThatChanged(int subjects, boolean restarts) {
        market.set(DIRECT, range(0, subjects));
        market.pass(1);
        TableClient client = connect(Rules.CLEAR_AT_SNAPSHOTS, 1);
        client.disconnect();
        market.set(DIRECT, "p/7");
        market.pass(1);
        market.set(PERSISTENT, "p/8");
        market.set(DIRECT, "p/8");
        if (restarts) {
            market.restart();
        }

        client.reconnect();

        assertThat(market.check(client))
                .containsExactly("RECOVERED p/7", "RECOVERED p/8", "RECOVERED p/8", "DATA_SYNC");
    }

    @Test
    void reconnectionRepeatsNoDirectPriceAlthoughNoMessageIdHasFollowedIt() {
        market.set(DIRECT, "p/before");
        TableClient client = market.connect(Rules.CLEAR_AT_SNAPSHOTS);
        market.check(client);
        client.reconnect();
        assertThat(market.check(client)).containsExactly("DATA_SYNC");

        market.set(DIRECT, range(0, 3));
        client.read(1);
        client.reconnect();
        client.read(1);
        client.reconnect();

        assertThat(market.check(client)).containsExactly("UPDATE p/0", "RECOVERED p/1", "RECOVERED p/2", "DATA_SYNC");
    }

    @Test
    void recoveryOfOneSubjectSendsItsDirectSnapshotUnlessThePositionIsLater() {
        LiveEngineFixture fixture = market.fixture;
        long epoch = fixture.publish("p/1", "seen", true);
        fixture.publishDirect("p/1", "direct", true);
        fixture.publish("p/1", "news", false);

        assertThat(fixture.eventTexts(
                        fixture.subscribe(new LiveStart.AfterPosition(new SubjectPosition(epoch, 1)), "p/1")))
                .containsExactly("RECOVERED direct", "RECOVERED news", "SYNC", "BEGUN");
        assertThat(fixture.eventTexts(
                        fixture.subscribe(new LiveStart.AfterPosition(new SubjectPosition(epoch, 2)), "p/1")))
                .containsExactly("SYNC", "BEGUN");
    }

    @ParameterizedTest
    @EnumSource
    void directPricesArriveAfterAStall(Rules rules) {
        TableClient client = connect(rules, 100);

        market.set(DIRECT, range(10, 20));
        burst(DIRECT);

        assertThat(market.check(client)).doesNotContain("DATA_RESYNC", "RESET");
    }

    @ParameterizedTest
    @CsvSource({"KEEP_AT_RESYNC,3000", "KEEP_AT_RESYNC,30000", "MIRROR,3000", "MIRROR,30000"})
    void conflationDeliversEachSubjectsLastPriceOnceAtTheEndOfTheInterval(Rules rules, int subjects) {
        TableClient client = market.connect(rules, Duration.ofSeconds(1), 1_000, "p/>");
        client.drain();
        market.set(DIRECT, range(0, subjects));
        market.set(DIRECT, range(0, 100));
        assertThat(client.drain()).isEmpty();

        market.fixture.clock.advance(Duration.ofSeconds(1));

        assertThat(market.check(client).stream()
                        .filter(event -> event.contains("p/"))
                        .count())
                .isEqualTo(subjects);
    }

    @Test
    void conflationKeepsMoreSubjectsThanTheBufferHasMessagesAlsoIfTheyAreNotRetained() {
        TableClient client = market.connect(Rules.KEEP_AT_RESYNC, Duration.ofSeconds(1), 1_000, "p/>");

        range(0, 3_000).forEach(i -> market.fixture.publishDirect("p/" + i, "1", false));
        market.pass(1);

        assertThat(client.drain().size()).isEqualTo(3_000);
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP_AT_RESYNC", "MIRROR"})
    void busiestSubjectKeepsArrivingOverALinkThatIsAlwaysTooSlow(Rules rules) {
        TableClient client = market.connect(rules, Duration.ZERO, 10, "p/>");

        for (int round = 0; round < 3; round++) {
            client.events.clear();
            for (int i = 0; i < 150; i++) {
                market.set(DIRECT, random.ints(20, 0, 300));
                market.set(DIRECT, "p/busy");
                client.read(5);
            }
            assertThat(client.events).anyMatch(event -> event.endsWith("p/busy"));
        }
    }

    /** Pages and buffers are tiny, and anything can happen between two events. */
    @ParameterizedTest
    @EnumSource
    void tableEqualsTheSnapshotsOncePublishingStops(Rules rules) {
        for (long seed = Seeds.seed(), end = seed + Samples.of(Integer.getInteger("campaign.live", 400));
                seed < end;
                seed++) {
            try {
                runRandomly(rules, new Random(seed * 0x9E3779B97F4A7C15L));
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void runRandomly(Rules rules, Random random) {
        Market market = new Market(1 + random.nextInt(8));
        market.fixture.set(VpnAttributes.MAX_CACHED_MESSAGES, (long) random.nextInt(8));
        market.fixture.set(VpnAttributes.MAX_SNAPSHOTS, (long) random.nextInt(20));
        market.fixture.expireSnapshotsAfter(random.nextInt(2) * 200L);
        String[] filters = List.of(">", "a/>", "*/1", "a/1 b/2", "a/* */2")
                .get(random.nextInt(5))
                .split(" ");
        TableClient client =
                market.connect(rules, Duration.ofSeconds(random.nextInt(3) / 2), 1 + random.nextInt(6), filters);
        for (int round = 0; round < 5; round++) {
            range(0, 30).forEach(step -> step(market, client, random));
            market.pass(1);
            market.pass(1);
            client.drain();
            if (rules == Rules.MIRROR) {
                client.table.check(market.snapshots(filters));
            } else {
                client.table.checkIgnoringRemoved(market.snapshots(filters));
            }
        }
        client.disconnect();
        assertThat(market.fixture.memory.usedBytes(MemoryUse.LIVE)).isZero();
    }

    private static void step(Market market, TableClient client, Random random) {
        switch (random.nextInt(30)) {
            case 0, 1, 2 -> range(0, random.nextInt(30)).forEach(i -> change(market, random));
            case 3, 4, 5, 6, 7, 8, 9 -> change(market, random);
            case 10, 11, 12 -> market.pass(random.nextInt(random.nextInt(4) == 0 ? 150 : 2));
            case 13, 14 -> market.fixture.reclaim();
            case 15, 16, 17 -> client.reconnect();
            case 18 -> {
                if (random.nextInt(3) == 0) {
                    market.restart();
                    client.read(3);
                    client.reconnect();
                }
            }
            default -> client.read(1 + random.nextInt(4));
        }
    }

    private static void change(Market market, Random random) {
        String subject = (random.nextBoolean() ? "a/" : "b/") + random.nextInt(1 + random.nextInt(20));
        DeliveryMode mode = random.nextBoolean() ? DIRECT : PERSISTENT;
        switch (random.nextInt(12)) {
            case 0 -> market.delete(subject);
            case 1 -> market.deleteByMqtt(mode, subject);
            default -> market.set(mode, subject);
        }
    }
}
