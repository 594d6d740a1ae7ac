package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.TestBroker;
import java.time.Duration;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A bean with an invalid activation property is deployed, but receives nothing. The kit's failures say so. */
@RepriseArquillianTest
class MistypedBeanIT {

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "refunds.war").addClasses(Refunds.class, Audit.class);
    }

    @Test
    void failureNamesTheBeanAndItsFault(TestBroker broker) {
        assertNamesTheFault(() -> broker.sendToQueue("refunds", "to a missing queue"));

        broker.createQueue("refunds");
        broker.sendToQueue("refunds", "1");

        assertNamesTheFault(() -> broker.assertThatMessage().within(Duration.ZERO).wasConsumed());
        assertNamesTheFault(() -> broker.assertNothingLeft(Duration.ZERO));
    }

    @Test
    void failureShowsTheWarningAboutAnUnknownProperty(TestBroker broker) {
        broker.publish("refunds/tea", "1");

        String text = assertThrows(AssertionError.class, () -> broker.assertThatMessage().within(Duration.ZERO).wasConsumed()).getMessage();

        assertTrue(text.contains("ActivationConfigProperty subscription will be ignored"), text);
    }

    private static void assertNamesTheFault(Executable call) {
        String text = assertThrows(Throwable.class, call).getMessage();
        assertTrue(text.contains("Refunds") && text.contains("maxRedelivery = 'three'"), text);
    }
}
