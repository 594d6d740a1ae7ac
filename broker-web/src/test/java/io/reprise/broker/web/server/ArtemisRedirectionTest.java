package io.reprise.broker.web.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class ArtemisRedirectionTest {
    private final Properties properties = new Properties();

    @Test
    void redirectsNothingOnAServerThatAnEarlierScriptSetUp() {
        properties.setProperty("reprise.mode", "replace");
        properties.setProperty("reprise.jndi.managed", "java:/JmsXA");

        assertThat(ArtemisRedirection.adapters(properties)).isEmpty();
        assertThat(ArtemisRedirection.factoryTargets(properties)).isEmpty();
    }

    @Test
    void factoriesStayRedirectedIfBeansAreNot() {
        properties.setProperty("reprise.jndi.managed", "java:/JmsXA");
        properties.setProperty("reprise.factory.pooled.activemq-ra", "[\"java:/Own\",\"java:/JmsXA\"]");
        properties.setProperty("reprise.artemis.redirectBeans", "false");

        assertThat(ArtemisRedirection.adapters(properties)).isEmpty();
        assertThat(ArtemisRedirection.factoryTargets(properties)).containsOnlyKeys("java:/Own");
    }
}
