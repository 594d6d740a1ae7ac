package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.shop.FaultyShop.Driver;
import io.reprise.broker.it.shop.FaultyShop.Step;
import io.reprise.broker.it.shop.Shop.Transactions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The broker reports the configurations in which it cannot complete every transaction exactly once. */
@Tag("system")
class UnprotectedCommitIT {
    @Test
    void withoutTheHookOnlyAListedBranchIsResolved() throws Exception {
        Map<String, String> settings = Map.of("reprise.hookConnections", "false", "reprise.overlapXa", "false");
        try (FaultyShop shop = new FaultyShop(Driver.MARIADB, Duration.ZERO, settings)) {
            shop.start();
            shop.orderWith(Step.COMMIT, Fault.CUT_BEFORE);
            shop.awaitExactTables();

            shop.orderWith(Step.COMMIT, Fault.CUT_AFTER);

            shop.awaitAlarm("heuristic-transaction", FaultyShop.DATASOURCE, ":delete");
            assertThat(shop.decisions()).hasSize(1);
            assertThat(shop.status()).contains("reprise.hookConnections is false");
            assertThat(shop.shop.server().log()).content().doesNotContain("not committed", "RetriableXaResource");
        }
    }

    /** WildFly does not register such a datasource for XA recovery. */
    @Test
    void anInterruptedCommitInAgroalRaisesAnAlarm() throws Exception {
        try (FaultyShop shop = new FaultyShop(Driver.AGROAL, Duration.ofSeconds(3), Map.of())) {
            shop.start();
            assertThat(shop.status()).contains("switchover-unprotected");

            shop.orderWith(Step.COMMIT, Fault.CUT_BEFORE);

            shop.awaitAlarm("commit-unfinished", FaultyShop.DATASOURCE, "XA recovery cannot reach it", ":delete");
            assertThat(shop.prepared()).hasSize(1);
        }
    }

    @Test
    void aDataSourceThatIsNeitherXaNorSharedGetsAdvice() throws Exception {
        assertStatus(
                Transactions.SHARED,
                Map.of("reprise.sharedDataSource", "none"),
                List.of("/subsystem=datasources/data-source=ExampleDS:write-attribute(name=jta, value=false)"),
                "datasource-not-atomic",
                FaultyShop.DATASOURCE + " is neither XA nor shared",
                "jta=false");
    }

    @Test
    void unsafeXaSettingsGetAdviceAndAnInterruptedCommitAnAlarm() throws Exception {
        String commands = """
        /subsystem=datasources/xa-data-source=Shop:write-attribute(name=wrap-xa-resource, value=false)
        xa-data-source add --name=Odd --jndi-name=java:/Odd --driver-name=h2 --xa-datasource-properties={"URL"=>"jdbc:h2:mem:odd"} \
        --same-rm-override=true --no-recovery=true
        """;
        try (FaultyShop shop = new FaultyShop(Driver.MARIADB, Duration.ZERO, Map.of(), 1, commands)) {
            shop.start();
            shop.shop.deploy(ShrinkWrap.create(WebArchive.class, "own.war")
                    .addAsWebInfResource(new StringAsset("""
        <datasources xmlns="http://www.jboss.org/ironjacamar/schema">
          <xa-datasource jndi-name="java:/Own" pool-name="Own">
            <xa-datasource-property name="URL">jdbc:h2:mem:own</xa-datasource-property>
            <driver>h2</driver>
          </xa-datasource>
        </datasources>"""), "own-ds.xml"));
            assertThat(shop.status())
                    .contains(
                            "xa-commit-unprotected",
                            "wrap-xa-resource=false",
                            "same-rm-override=true",
                            "no-recovery=true")
                    .doesNotContain("not-checked", "java:/Own");

            shop.orderWith(Step.COMMIT, Fault.CUT_DELIVER_LATE);

            shop.awaitAlarm("heuristic-transaction", "without a JNDI name", ":delete");
            assertThat(shop.prepared()).hasSize(1);
        }
    }

    @Test
    void withoutTheHookASharedDataSourceIsUsedUnsharedAndReported() throws Exception {
        assertStatus(
                Transactions.SHARED,
                Map.of("reprise.hookConnections", "false", "reprise.sharedDataSourceRequired", "false"),
                List.of(),
                "shared-datasource-unusable",
                "reprise.hookConnections is false");
    }

    @Test
    void jtsRaisesAnAlarm() throws Exception {
        assertStatus(
                Transactions.XA,
                Map.of("orb.port", String.valueOf(FreePort.any())),
                List.of(
                        "/socket-binding-group=standard-sockets/socket-binding=orb:add(port=${orb.port:3528})",
                        "/subsystem=iiop-openjdk:add(socket-binding=orb, transactions=full, security=elytron)",
                        "/subsystem=transactions:write-attribute(name=jts, value=true)"),
                "jts-unsupported");
    }

    private static void assertStatus(
            Transactions transactions, Map<String, String> settings, List<String> commands, String... texts)
            throws Exception {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                MailService mail = new MailService();
                Shop shop = new Shop(database, mail, transactions, settings, 1, commands)) {
            mail.start();
            shop.start();
            shop.order(Stream.of("1,1,ann,PAID"));
            await().atMost(Shop.TIMEOUT)
                    .until(() -> !shop.ordersWhere("mails = 1").isEmpty());

            assertThat(shop.command().run("status").ok()).contains(texts);
        }
    }
}
