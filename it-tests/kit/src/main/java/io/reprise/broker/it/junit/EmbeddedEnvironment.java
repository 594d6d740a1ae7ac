package io.reprise.broker.it.junit;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.junit.agent.EngineDriver;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.SharedDatabase;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import jakarta.jms.ConnectionFactory;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/** Starts the embedded broker of this JVM. */
final class EmbeddedEnvironment {
    private EmbeddedEnvironment() {}

    static TestEnvironment start() {
        BrokerDatabase database = BrokerDatabase.embedded(SharedDatabase.newSchema());
        EmbeddedBroker embedded = EmbeddedBroker.startInTestMode(database.url(), database.user(), database.password());
        SharedDatabase.beforeStop(embedded::close);
        Broker broker = embedded.broker();
        BrokerDriver driver = new EngineDriver((BrokerSpi) broker);
        ConnectionFactory factory = embedded.connectionFactory();
        return new TestEnvironment(
                DriverCall.driver(call -> call.run(driver)),
                TestFiles.ofThisJvm(),
                () -> factory,
                Map.of(Broker.class, broker),
                wanted -> {
                    if (wanted != null) {
                        throw new ExtensionConfigurationException(
                                "@SharedDataSource needs @RepriseArquillianTest, because an embedded broker has no JTA");
                    }
                    return null;
                });
    }
}
