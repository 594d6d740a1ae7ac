package io.reprise.broker.engine.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.OverLink;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.testing.Seeds;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A subscriber of many subjects on another node, while other traffic trims the replay log and evicts the history. */
@OverLink
class SteadyStateSubscriberTest {
    private final Semaphore ready = new Semaphore(0);
    private final Map<String, Long> prices = new HashMap<>();
    private final Map<String, Long> shown = new HashMap<>();

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void subscriberThatReadsFasterThanPricesChangeGetsAllCurrentPrices(int subjects) throws InterruptedException {
        Random random = new Random(Seeds.seed());
        try (InMemoryBroker broker = InMemoryBroker.start();
                SteadyState steady = SteadyState.of(broker.broker(), 1)) {
            AdministrationSpi administration = broker.administration();
            administration.changeVpn(
                    administration.vpn().settings().with(Map.of("maxCacheBytes", 100_000, "maxSnapshots", 500)), -1);
            change(steady, IntStream.range(0, subjects).toArray(), 0);
            LiveSubscription subscription = broker.vpn()
                    .live()
                    .subscribe(
                            LiveRequest.of(TestVpn.filters(SteadyState.ALL_PRICES), new LiveStart.Snapshot(), "phone"),
                            ready::release);

            for (long round = 1; !shown.equals(prices); round++) {
                assertThat(round)
                        .as(
                                "rounds for the first snapshots, and for a resynchronisation that gains 400 messages in each")
                        .isLessThanOrEqualTo(subjects / 500 + subjects / 400 + 5);
                steady.sendLive(20);
                change(steady, random.ints(0, subjects).distinct().limit(100).toArray(), round);
                for (int i = 0; i < 500 && !shown.equals(prices); i++) {
                    read(subscription);
                }
            }
        }
    }

    private void change(SteadyState steady, int[] subjects, long price) {
        steady.setPrices(IntStream.of(subjects), price);
        IntStream.of(subjects).forEach(subject -> prices.put("prices/" + subject, price));
    }

    private void read(LiveSubscription subscription) throws InterruptedException {
        LiveEvent event = subscription.poll();
        while (event == null) {
            assertThat(subscription.endReason()).isEmpty();
            ready.acquire();
            event = subscription.poll();
        }
        if (event instanceof LiveEvent.Received received) {
            Message message = received.message().message();
            Long previous = shown.put(message.topic().text(), SteadyState.numberOf(message));
            assertThat(previous == null
                            || previous < SteadyState.numberOf(message)
                            || (previous == SteadyState.numberOf(message)
                                    && received.type() == LiveMessageType.SNAPSHOT))
                    .isTrue();
        }
    }
}
