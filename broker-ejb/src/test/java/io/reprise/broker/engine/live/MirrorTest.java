package io.reprise.broker.engine.live;

import static io.reprise.broker.model.message.DeliveryMode.DIRECT;
import static io.reprise.broker.model.message.DeliveryMode.PERSISTENT;
import static java.util.stream.IntStream.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.MirrorPosition;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which events a mirror gets. {@link LastValuesTest} has the stalls and random runs. */
class MirrorTest {
    private final Market market = new Market(LiveEngine.PAGE_SIZE);
    private final TableClient mirror;

    MirrorTest() {
        market.set(PERSISTENT, range(1, 4));
        mirror = market.connect(Rules.MIRROR);
    }

    @BeforeEach
    void startsWithAResetAndAllSnapshots() {
        assertThat(market.check(mirror))
                .containsExactly("RESET", "SNAPSHOT p/1", "SNAPSHOT p/2", "SNAPSHOT p/3", "LIVE");
    }

    @ParameterizedTest
    @EnumSource(names = {"PERSISTENT", "DIRECT"})
    void getsEachRetainedMessageAndEachDeletionOnce(DeliveryMode mode) {
        market.set(mode, IntStream.of(1, 1));
        market.publish(LiveEngineFixture.message("p/3", "not retained", false, mode));
        market.delete("p/1");
        market.deleteByMqtt(mode, "p/2");
        market.pass(1);

        assertThat(market.check(mirror)).containsExactly("UPDATE p/1", "UPDATE p/1", "DELETED p/1", "DELETED p/2");
    }

    @Test
    void reconnectionGetsOnlyWhatChangedEvenBeyondTheHistory() {
        mirror.disconnect();
        market.delete("p/1");
        market.delete("p/2");
        market.set(PERSISTENT, IntStream.of(2, 2));
        market.pass(3_600);

        mirror.reconnect();

        assertThat(market.check(mirror)).containsExactly("DELETED p/1", "SNAPSHOT p/2", "LIVE");
    }

    @Test
    void reconnectionGetsNoDeletionOutsideItsFilter() {
        market.set(PERSISTENT, "salaries/7");
        mirror.disconnect();
        market.delete("salaries/7");

        mirror.reconnect();

        assertThat(market.check(mirror)).containsExactly("LIVE");
    }

    @Test
    void forgottenDeletionResetsOnlyAMirrorThatMissedIt() {
        TableClient away = market.connect(Rules.MIRROR);
        away.drain();
        market.delete("p/1");
        mirror.drain();
        for (int i = 0; i <= RecentTopics.MAX_TOPICS; i++) {
            market.deleteByMqtt(DIRECT, "other/" + i);
        }
        market.pass(15);
        mirror.drain();

        away.reconnect();
        mirror.reconnect();

        assertThat(market.check(away)).containsExactly("RESET", "SNAPSHOT p/2", "SNAPSHOT p/3", "LIVE");
        assertThat(market.check(mirror)).containsExactly("LIVE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "7", "mirror1:", "mirror1:g-1", "mirror1:1--1", "mirror1:1-99999999999999999999"})
    void malformedPositionIsRefused(String text) {
        assertThatThrownBy(() -> MirrorPosition.parse(text))
                .isInstanceOf(BrokerException.class)
                .hasMessageContaining("position of a mirror");
    }
}
