package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import java.util.List;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reference run, on an unchanged {@code standalone-full.xml}. */
@Tag("system")
@ArquillianTest
@RunAsClient
class OnArtemisIT extends PortableApplications {
    @BeforeAll
    static void unpack() throws IOException {
        ShippedServer.unpack();
        NamedAdapters.configureServer();
    }

    @Override
    long messageCount(String queue) {
        return ShippedServer.artemisCounter(queue, "messages-added");
    }

    @Override
    String deliveryAfterACrash() {
        return "redelivered false, count 1";
    }

    @Override
    public WebArchive withOwnFactory(WebArchive application) {
        return application.addClass(FactoryOnArtemis.class);
    }

    @Override
    public String adapterElements() {
        return "";
    }

    @Test
    void plainBeanReachesAGoodMessageBehindBadOnes() throws Exception {
        try (FailingApplication failing = new FailingApplication()) {
            failing.sendBacklog("plain");

            failing.awaitBacklog("plain");
        }
    }

    @Test
    void deadLetterIsOfferedAgainWhateverItsBeanThrows() throws Exception {
        try (FailingApplication failing = new FailingApplication()) {
            for (String name : List.of("rejected", "failed")) {
                failing.causeDeadLetter(name);

                failing.awaitOfferedUntilHandled(name);
            }
        }
    }

    @Test
    void theRecordedObservationsAreThoseOfArtemis() throws Exception {
        assertThat(Comparison.observe("artemis")).containsExactlyElementsOf(Comparison.onArtemis());
    }
}
