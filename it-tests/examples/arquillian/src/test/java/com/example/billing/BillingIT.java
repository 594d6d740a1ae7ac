package com.example.billing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.reprise.broker.it.junit.Injected;
import io.reprise.broker.it.junit.RepriseArquillianTest;
import io.reprise.broker.it.junit.SharedDataSource;
import io.reprise.broker.it.junit.TestBroker;
import io.reprise.broker.it.junit.TestDatabase;
import io.reprise.broker.model.delivery.DeathReason;
import jakarta.inject.Inject;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.time.Instant;
import java.util.List;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Tests a bean with its own tables and shared transactions. */
@RepriseArquillianTest(definitions = "billing.json")
@SharedDataSource(name = Billing.DATASOURCE, sql = "billing.sql")
class BillingIT {

    @Inject
    private Invoices invoices;

    @Injected
    private TestBroker broker;

    @Deployment
    static WebArchive application() {
        return ShrinkWrap.create(WebArchive.class, "billing.war").addPackage(Billing.class.getPackage());
    }

    @Test
    void billsARequestedItem() throws SQLException {
        invoices.request("coffee");

        broker.assertThatMessage().withBody("billed coffee").wasPublishedTo("invoices");
        assertEquals("coffee\n", invoices.list());
    }

    /** Only a shared transaction is immune to this fault. */
    @Test
    void commitsTheAcknowledgementWithTheInvoice(TestDatabase database) {
        broker.deliverNextMessageTwice();

        broker.sendToQueue("billing", "tea");

        broker.assertThatMessage().on("billing").wasConsumed().wasAttempted(1);
        broker.assertThatMessage().withBody("billed tea").wasPublishedTo("invoices", 1);
        assertEquals(List.of("tea"), database.column("SELECT item FROM invoice"));
    }

    @Test
    void writesNoInvoiceWhenTheCommitFails(TestDatabase database) {
        broker.failNextCommit();

        broker.sendToQueue("billing", "tea");

        broker.assertThatMessage().wasDeadLettered(DeathReason.REDELIVERY);
        assertEquals(0, database.count("invoice"));
    }

    @Test
    @RunAsClient
    void deadLettersAnItemThatIsNoLongerSold(TestDatabase database) {
        database.execute("DELETE FROM item WHERE name = ?", "tea");

        broker.sendToQueue("billing", "tea");

        broker.assertThatMessage().wasDeadLettered(SQLIntegrityConstraintViolationException.class);
    }

    @Test
    void writesNoSecondInvoiceInAReplay(TestDatabase database) {
        Instant start = broker.now();
        broker.sendToQueue("billing", "tea");
        broker.assertNothingLeft();

        broker.startReplay("billing", start);

        broker.assertThatMessage().on("billing").wasConsumed(2);
        assertEquals(1, database.count("invoice"));
    }

    @Test
    void recoversTheInvoicesThatARestoreLost(TestDatabase database) {
        broker.sendToQueue("billing", "tea");
        broker.assertNothingLeft();
        broker.createRestorePoint("backup", database::backUp);
        broker.sendToQueue("billing", "coffee");
        broker.assertNothingLeft();
        broker.restart();
        database.restore();
        assertEquals(1, database.count("invoice"));

        broker.replayFromRestorePoint("billing", "backup");

        broker.assertNothingLeft();
        assertEquals(List.of("coffee", "tea"), database.column("SELECT item FROM invoice ORDER BY item"));
        broker.assertThatMessage().withBody("billed coffee").wasPublishedTo("invoices", 1);
    }

    @Test
    @RunAsClient
    void canBeRecovered(TestDatabase database) {
        broker.rehearseRecovery("billing.war", database, () -> {
            broker.sendToQueue("billing", "tea");
            broker.sendToQueue("billing", "coffee");
        });
    }
}
