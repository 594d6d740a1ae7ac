package io.reprise.broker.ra.inbound;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.Topic;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A bean without properties on a topic that the server declares, with the default quotas. */
@Tag("slow")
@Tag("no-linked-rerun")
class HeldUpTopicBeanTest {
    private static final int MESSAGES = 560;

    private final InMemoryBroker engine = InMemoryBroker.start();
    private final Topic declared = () -> "orders";
    private final ThreadedAdapter adapter =
            new ThreadedAdapter(engine.broker(), 150, InstantSource.system(), name -> declared);
    private final CountDownLatch heldUp = new CountDownLatch(1);

    @AfterEach
    void close() {
        heldUp.countDown();
        adapter.close();
        engine.close();
    }

    @Test
    void getsEveryMegabyteThatWasConfirmedWhileItWasHeldUp() throws Exception {
        List<Integer> received = new CopyOnWriteArrayList<>();
        adapter.deploy(true, Map.of("destinationLookup", "java:/jms/topic/orders"), message -> {
            Latches.await(heldUp);
            received.add(message.getIntProperty("number"));
        });
        String body = "x".repeat(1_000_000);

        for (int number = 0; number < MESSAGES; number++) {
            engine.vpn()
                    .commit(WorkUnit.publishing(Message.to(TopicName.of("orders"))
                            .text(body)
                            .property("number", number)
                            .build()))
                    .orThrow();
        }
        heldUp.countDown();

        soon().until(() -> received.size() >= MESSAGES);
        assertThat(received)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, MESSAGES).boxed().toList());
    }
}
