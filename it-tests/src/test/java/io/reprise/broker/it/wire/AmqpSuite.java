package io.reprise.broker.it.wire;

import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsQueue;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** A suite whose clients reach the shared server's AMQP listener from outside. */
@ArquillianTest
@ServerSetup(SharedBroker.class)
abstract class AmqpSuite {
    static final Duration WAIT = Duration.ofMinutes(1);
    static final String USER = "client";

    /** Arquillian sets a server up only for a deployment. */
    @Deployment(testable = false)
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "amqp.war").addAsWebResource(EmptyAsset.INSTANCE, "index.html");
    }

    static JmsConnectionFactory factory(String scheme, String options) {
        return new JmsConnectionFactory(USER, SuiteUsers.password(USER), Listeners.uri(scheme) + options);
    }

    static JmsQueue createQueue(String name) {
        SharedBroker.client().createQueue(name, Map.of("permission", "consume", "accessType", "exclusive"));
        return new JmsQueue(name);
    }

    static String text(JMSConsumer consumer) {
        return consumer.receiveBody(String.class, WAIT.toMillis());
    }

    /** Returns a future that completes with the error message when the connection fails. */
    static CompletableFuture<String> failureOf(JMSContext context) {
        CompletableFuture<String> failure = new CompletableFuture<>();
        context.setExceptionListener(cause -> failure.complete(cause.getMessage()));
        context.start();
        return failure;
    }
}
