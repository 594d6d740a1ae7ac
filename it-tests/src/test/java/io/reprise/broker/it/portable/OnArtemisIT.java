package io.reprise.broker.it.portable;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.setup.ShippedServer;
import java.io.IOException;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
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

    @Test
    void theRecordedObservationsAreThoseOfArtemis() throws Exception {
        assertThat(Comparison.observe("artemis")).containsExactlyElementsOf(Comparison.onArtemis());
    }
}
