package com.example.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.TestBroker;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.io.Serializable;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Prepares the broker once for the class, and reads an object message. */
@RepriseArquillianTest
class ReturnsIT {
    record Parcel(String item, int count) implements Serializable {}

    @Injected
    static TestBroker broker;

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "returns.war");
    }

    @BeforeAll
    static void createQueue() {
        broker.createQueue("returns", "returns/>");
    }

    @Test
    void announcesAReturn(ConnectionFactory factory) {
        JMSContext context = factory.createContext();
        context.createProducer().send(context.createTopic("returns/eu"), new Parcel("tea", 2));

        broker.assertThatMessage().withBodyContaining("item=tea").on("returns").isQueued();
        assertEquals(List.of(new Parcel("tea", 2)), broker.assertThatMessage().on("returns").bodies(Parcel.class));
    }
}
