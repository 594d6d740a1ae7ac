package io.reprise.broker.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.console.BookingBean;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A file omits the queue that a running bean has created. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
class PruneIT {
    private static final String FILE = "{\"definitionsVersion\":1,\"msgVpns\":[{\"msgVpnName\":\"default\"}]}";
    private static final String OPTIONS = " - --prune --prune-messages";

    private final Cli cli = new Cli("admin");

    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "pruned.war").addClass(BookingBean.class);
    }

    @Test
    void thePlanAndTheQuestionNameTheBean() {
        await().atMost(Duration.ofMinutes(1))
                .until(() -> cli.object("queue show bookings").getInt("bindCount") == 1);

        assertThat(cli.pipe(FILE, "definitions plan" + OPTIONS).ok())
                .containsPattern("bookings +no message, unbinds 1 consumer \\(.*BookingBean");
        assertThat(cli.pipe(FILE, "definitions apply" + OPTIONS).failed(2))
                .containsPattern("pruning 'bookings' from queues unbinds 1 consumer \\(.*BookingBean");
    }
}
