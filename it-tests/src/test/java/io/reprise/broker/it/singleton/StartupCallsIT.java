package io.reprise.broker.it.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application calls the singletons from {@code @Startup} code while the server boots. */
@Tag("system")
class StartupCallsIT {
    @Test
    void callsWaitForTheBrokerAndABootWithoutTheDatabaseStillEnds() throws IOException, SQLException {
        TestSchema schema = TestSchema.create();
        try (WildFlyServer server =
                WildFlyServer.create(SuiteServer.settings(Path.of("target", "it", "startup-calls"), schema))) {
            server.start();
            server.management().deploy(BrokerEar.file());
            server.management()
                    .deploy(ShrinkWrap.create(WebArchive.class, "set-up.war")
                            .addClass(QueueSetup.class)
                            .setManifest(new StringAsset("Dependencies: deployment.broker-ear.ear\n")));
            server.stop();

            server.start();
            RepriseClient client =
                    new RepriseClient(server.httpUri(), SuiteUsers.SUITE.name(), SuiteUsers.SUITE.password());
            assertThat(client.depth(QueueSetup.QUEUE)).isEqualTo(2);
            server.stop();

            schema.execute("DROP DATABASE " + schema.column("SELECT DATABASE()").get(0));
            assertThat(server.startEvenWithErrors()).isEqualTo(WildFlyServer.Boot.WITH_ERRORS);
            assertThat(Files.readString(server.log())).contains("QueueSetup", "VPN 'default' is not served now");
        }
    }
}
