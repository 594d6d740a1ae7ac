package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.WildFlyServer;
import java.time.Duration;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Starts the kit's server without Arquillian, which is bound to another server in this module. */
@Tag("bench")
@SuppressWarnings("NullAway.Init") // set by the first method
class TestServerIT {
    private static WildFlyServer server;
    private static TestEnvironment environment;

    @BeforeAll
    static void start() {
        environment = ServerEnvironment.start(booted -> server = booted);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void cleanStartTakesLessThan200Milliseconds() {
        TestBroker broker = new TestBroker(environment.driver(), environment.files());
        environment.driver().beginClass();
        broker.loadDefinitions("junit/shop.json");
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "shop.war").addClass(OrderSink.class));
        environment.driver().beginTest();

        assertThat(CleanStartTimes.slowest(broker, environment.driver()::beginTest))
                .isLessThan(Duration.ofMillis(200));

        broker.sendToQueue("orders", "1");
        broker.assertThatMessage().wasConsumed();
    }

    @Test
    void refusesACallWithoutTheSecretOfTheRun() {
        BrokerDriver stranger = DriverCall.remoteDriver(server.httpUri().getPort(), "guess");

        assertThatThrownBy(stranger::now).hasMessageContaining("403");
    }
}
