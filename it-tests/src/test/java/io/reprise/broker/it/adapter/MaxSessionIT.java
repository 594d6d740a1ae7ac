package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.TurnBean;
import io.reprise.broker.it.adapter.probe.TurnMailer;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code maxSession} limits in a transacted bean with default settings and no datasource. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class MaxSessionIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final RepriseClient client = SharedBroker.client();
    private final ProbeApplication application = ProbeApplication.shared("turns");

    @Deployment(testable = false)
    static WebArchive beans() {
        return ProbeApplication.shared("turns").archive(TurnBean.class, TurnMailer.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "observer",
                "observer and forwarding",
                "scoped",
                "scoped and forwarding",
                "interposed",
                "synchronization",
                "permit"
            })
    void codeThatRunsAfterTheCommitCountsAgainstMaxSession(String work) {
        assertThat(mostUnfinished(work)).isBetween(1, TurnBean.MAX_SESSION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "forwarding"})
    void aBeanThatLeavesNothingInItsTransactionRunsAhead(String work) {
        assertThat(mostUnfinished(work)).isGreaterThan(TurnBean.MAX_SESSION);
    }

    private int mostUnfinished(String work) {
        if (!client.hasQueue(TurnBean.COPIES)) {
            client.createQueue(TurnBean.COPIES, Map.of());
        }
        application.clearRecords();
        client.awaitConsumers(TurnBean.QUEUE, 1, TIMEOUT);

        client.sendToQueue(TurnBean.QUEUE, "fill " + work);

        String most = application.awaitRecorded("most", 1).get(0);
        client.awaitDrained(TurnBean.QUEUE, TIMEOUT);
        assertThat(client.purge(TurnBean.COPIES)).isEqualTo(work.endsWith("forwarding") ? TurnBean.BACKLOG : 0);
        return Integer.parseInt(most.substring("most ".length()));
    }
}
