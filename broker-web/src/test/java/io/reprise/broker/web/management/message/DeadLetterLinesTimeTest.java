package io.reprise.broker.web.management.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.WebDeployment;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first page of lines keeps its time limit, although the count needs far longer. */
@Tag("bench")
class DeadLetterLinesTimeTest {
    private static final int LETTERS = 70_000;
    private static final int LINES = 100;
    private static final Duration DATABASE_READ = Duration.ofMillis(1).dividedBy(2);

    @AutoClose
    private final InMemoryBroker broker = InMemoryBroker.start();

    @Test
    void aPageOfAHundredLinesIsAnsweredSoonAfterTheTimeLimit() throws Exception {
        deadLetterEachInItsOwnCommit();
        broker.reopen("default");
        broker.store("default").slowReads(() -> LockSupport.parkNanos(DATABASE_READ.toNanos()));

        try (WebDeployment web = WebDeployment.serving(broker.broker(), InstantSource.system())) {
            HttpCalls admin = new HttpCalls(web.root().resolve("SEMP/v2/monitor/msgVpns/default/queues/"), "admin");
            assertThat(admin.get("%23DEAD_MSG_QUEUE").data().getInt("totalMsgCount"))
                    .isEqualTo(LETTERS);
            long startNanos = System.nanoTime();
            TestResponse page = admin.get("%23DEAD_MSG_QUEUE/deadLetterLines?count=100");
            Duration time = Duration.ofNanos(System.nanoTime() - startNanos);

            assertThat(page.column("msgCount")).hasSize(LINES);
            assertThat(page.meta()).containsKey("uncountedMsgCount");
            assertThat(time).isLessThan(MessageSearch.DEFAULT_TIME_LIMIT.plusSeconds(2));
        }
    }

    private void deadLetterEachInItsOwnCommit() {
        broker.administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
        try (ConsumerFlow flow = broker.bind(new BindRequest(EndpointKind.QUEUE, "q", "bean"))) {
            ConsumerSession session = flow.openSession();
            for (int n = 0; n < LETTERS; n++) {
                broker.vpn()
                        .commit(WorkUnit.publishing(TestVpn.message("t", "x")))
                        .orThrow();
                Delivery delivery = TestVpn.next(session);
                String frame = "com.shop.Orders.book(Orders.java:" + n % LINES + ")";
                delivery.recordFailure(new DeliveryFailure("com.shop.Refused", "Order " + n, frame, List.of(), 0, ""));
                broker.vpn().reject(delivery).await().orThrow();
            }
        }
    }
}
