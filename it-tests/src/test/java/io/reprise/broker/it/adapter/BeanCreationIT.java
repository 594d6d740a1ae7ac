package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.adapter.probe.BrokenCart;
import io.reprise.broker.it.adapter.probe.BrokenHelper;
import io.reprise.broker.it.adapter.probe.CartBean;
import io.reprise.broker.it.adapter.probe.MisconfiguredBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class BeanCreationIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String QUEUE = "it/misconfigured";
    private static final String DEAD = "#DEAD_MSG_QUEUE";

    private final RepriseClient client = SharedBroker.client();
    private final ProbeApplication application = ProbeApplication.shared("misconfigured");

    @Deployment(testable = false)
    static WebArchive beans() {
        return ProbeApplication.shared("misconfigured")
                .archive(MisconfiguredBean.class, BrokenHelper.class, CartBean.class, BrokenCart.class);
    }

    @AfterEach
    void purge() {
        client.purge(DEAD);
    }

    @Test
    void aStatefulHelperThatCannotBeCreatedFailsOnlyItsMessage() {
        List.of("a", "bad", "b", "c").forEach(text -> client.sendToQueue("carts", text));

        await().atMost(TIMEOUT)
                .until(() -> client.depth("carts") == 0
                        || client.alarms("activation-unbound").toString().contains("No such cart"));
        assertThat(client.depth("carts")).isZero();
        assertThat(client.depth(DEAD)).isOne();
    }

    @Test
    void messagesWaitUnderAnAlarmWhileTheirBeanCannotBeCreated() {
        client.createQueue(QUEUE, Map.of());
        List.of("a", "nested", "b").forEach(text -> client.sendToQueue(QUEUE, text));

        await().atMost(TIMEOUT)
                .until(() -> client.depth(DEAD) > 0
                        || client.alarms("activation-unbound").toString().contains("For input string"));
        assertThat(client.depth(QUEUE)).isEqualTo(3);

        application.clearRecords();
        client.awaitDrained(QUEUE, TIMEOUT);

        assertThat(application.recorded(line -> line.startsWith("got")))
                .containsExactly("got a #1", "got nested #1", "got b #1");
        assertThat(client.depth(DEAD)).isEqualTo(1);
        await().atMost(TIMEOUT).until(() -> client.alarms("activation-unbound").isEmpty());
    }
}
