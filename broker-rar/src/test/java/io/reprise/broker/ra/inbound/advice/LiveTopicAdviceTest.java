package io.reprise.broker.ra.inbound.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.inbound.ThreadedAdapter;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import javax.naming.NameNotFoundException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Release 1.3 subscribed a live bean on the unbound name {@code topics/prices} to {@code prices}, and 1.4 to the whole name. */
@Tag("no-linked-rerun")
class LiveTopicAdviceTest {
    private final InMemoryBroker engine = InMemoryBroker.start();
    private final ThreadedAdapter adapter = new ThreadedAdapter(engine.broker(), 150, InstantSource.system(), name -> {
        throw new NameNotFoundException(name);
    });
    private final AtomicInteger received = new AtomicInteger();

    @AfterEach
    void close() {
        adapter.close();
        engine.close();
    }

    @Test
    void aBeanIsNamedUntilTheWholeNameBringsAMessage() throws Exception {
        deploy("topics/prices", "true");
        assertThat(advice()).singleElement().asString().contains("'topics/prices'", "'prices'");

        awaitMessageOn("topics/prices");

        await().until(() -> advice().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "prices, false, prices",
        "topics/prices, false, topics/prices",
        "jms/topic/prices, true, prices",
        "prices/>, true, prices/7"
    })
    void aClearNameGetsNoAdvice(String name, String useJndi, String topic) throws Exception {
        deploy(name, useJndi);

        assertThat(advice()).isEmpty();
        awaitMessageOn(topic);
    }

    private void deploy(String name, String useJndi) throws Exception {
        BeanAdvice.register(engine.broker());
        adapter.deploy(
                false,
                Map.of("destination", name, "useJNDI", useJndi, "destinationType", "Topic", "topicDelivery", "direct"),
                message -> received.incrementAndGet());
    }

    private void awaitMessageOn(String topic) {
        await().until(() -> {
            engine.vpn()
                    .commit(WorkUnit.publishing(Message.to(TopicName.of(topic)).build()))
                    .orThrow();
            return received.get() > 0;
        });
    }

    private List<String> advice() {
        return Checklist.of(engine.broker()).runForVpn(Broker.DEFAULT_VPN).stream()
                .filter(advice -> advice.code().slug().equals("ambiguous-topic"))
                .map(Checklist.Advice::detail)
                .toList();
    }
}
