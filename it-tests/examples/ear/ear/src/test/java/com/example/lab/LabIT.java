package com.example.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.SharedDataSource;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.junit.TestDatabase;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployer;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.test.api.ArquillianResource;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.EnterpriseArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the EAR that Maven has built. Each test deploys it, so that messages can be sent before. */
@RepriseArquillianTest(definitions = "lab.json")
@SharedDataSource(name = "java:jboss/datasources/Lab", sql = "lab.sql")
@RunAsClient
class LabIT {

    @Injected
    private TestBroker broker;

    @ArquillianResource
    private Deployer deployer;

    @Deployment(name = "lab", managed = false, testable = false)
    static EnterpriseArchive application() {
        return ShrinkWrap.createFromZipFile(EnterpriseArchive.class, new File("target/lab.ear"));
    }

    @AfterEach
    void undeploy() {
        deployer.undeploy("lab");
    }

    @Test
    void archivesTheSamplesFromBeforeItsFirstDeploymentOnce(TestDatabase database) {
        broker.publish("samples/ward1", "1,glucose,90");

        deployer.deploy("lab");
        broker.assertNothingLeft();
        deployer.undeploy("lab");
        broker.publish("samples/ward1", "2,glucose,130");
        deployer.deploy("lab");

        broker.assertNothingLeft();
        broker.assertThatMessage().on("archive").wasConsumed(2);
        assertEquals(2, database.count("archive"));
        assertEquals(List.of("normal", "high"), database.column("SELECT verdict FROM result ORDER BY id"));
    }

    @Test
    void reportsTheWeekAndLeavesNoQueue(RepriseClient client) throws IOException {
        deployer.deploy("lab");
        assertEquals("{}", report(client));
        broker.publish("samples/ward1", "1,glucose,90");
        broker.publish("samples/ward2", "2,sodium,140");
        broker.publish("samples/ward2", "3,glucose,130");

        assertEquals("{glucose=2, sodium=1}", report(client));

        assertFalse(client.configure("GET", "queues", Map.of()).toString().contains("report-"));
    }

    private static String report(RepriseClient client) throws IOException {
        try (InputStream page = client.server().resolve("/lab-reports/week").toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void canBeRecoveredWithoutTheQueueThatAnswers(TestDatabase database) {
        deployer.deploy("lab");

        broker.withoutQueues("limits").rehearseRecovery("lab.ear", database, () -> {
            broker.publish("samples/ward1", "1,glucose,90");
            broker.publish("samples/ward2", "2,sodium,150");
        });
    }
}
