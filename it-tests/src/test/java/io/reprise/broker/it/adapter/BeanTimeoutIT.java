package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.ForwardingBean;
import io.reprise.broker.it.adapter.probe.SlowStartup;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a transaction timeout affects a bean's incoming and outgoing messages. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class BeanTimeoutIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String IN = "it.forward.in";
    private static final String OUT = "it.forward.out";
    private static final String START = "it.forward.start";

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("forward");

    /** Makes Arquillian start the broker; the tests need queues before they deploy their beans. */
    @Deployment(testable = false)
    static WebArchive withoutBeans() {
        return ProbeApplication.shared("forward-idle").archive();
    }

    @BeforeEach
    void createQueues() {
        List.of(IN, OUT, START).forEach(queue -> client.createQueue(queue, Map.of()));
    }

    @AfterEach
    void undeploy() {
        application.undeploy();
        List.of(IN, OUT, START).forEach(client::deleteQueue);
    }

    @Test
    void aBeanThatSendsAfterItsTimeoutProducesOneOutput() {
        application.deploy(ForwardingBean.class);

        client.sendToQueue(IN, "overrun");
        client.awaitDrained(IN, TIMEOUT);

        assertThat(application.recorded()).containsExactly("overrun #1", "overrun #2");
        assertThat(client.depth(OUT)).isEqualTo(1);
    }

    @Test
    void waitingForAStartupBeanCostsNoAttempt() throws Exception {
        client.changeQueue(IN, Map.of("maxRedelivery", 1));
        client.sendToQueue(IN, "healthy");
        ServerLog log = ServerLog.fromNow();
        CompletableFuture<Void> deploying =
                CompletableFuture.runAsync(() -> application.deploy(ForwardingBean.class, SlowStartup.class));

        log.await("ARJUNA012121"); // the transaction reaper has rolled the delivery back
        client.sendToQueue(START, "go");
        deploying.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        client.awaitDrained(IN, TIMEOUT);

        assertThat(client.depth(OUT)).isEqualTo(1);
        assertThat(application.recorded()).containsOnly("healthy #1");
    }
}
