package io.reprise.broker.engine.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.TransactionState;
import io.reprise.broker.model.management.TransactionView;
import io.reprise.broker.model.management.Transactions;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class InDoubtCrashTest {
    private static final BranchId IN_DOUBT = BranchId.parse("1:01:01");
    private static final BranchId COMMITTED = BranchId.parse("1:02:01");

    @Test
    void anotherNodeResolvesTheBranchesOfAKilledOwner() throws IOException {
        MariaDbServer server = MariaDbServer.shared();
        String url = server.url(server.newDatabase());
        try (InteractiveProcess owner = ChildJvm.start(InDoubtCrashTest.class, url, server.user(), server.password())) {
            assertThat(owner.nextLine()).isEqualTo("ready");
        }

        try (TestBroker successor = TestBroker.onDatabase(url, server.user(), server.password())) {
            Transactions transactions = successor.administration.transactions();
            assertThat(transactions.list()).extracting(TransactionView::node).containsExactly("killed", "killed");
            assertThat(transactions.get(COMMITTED).state()).isEqualTo(TransactionState.HEURISTICALLY_COMMITTED);

            transactions.commit(IN_DOUBT);

            assertThat(successor
                            .administration
                            .messages(EndpointKind.QUEUE, "q")
                            .count())
                    .isEqualTo(2);
        }
    }

    /** The owner. Its arguments are the database's URL, user and password. */
    public static void main(String[] args) throws IOException {
        TestBroker broker = TestBroker.onDatabase(args[0], args[1], args[2], EngineSettings.defaults("killed"));
        broker.createQueue("q", "t");
        for (BranchId xid : List.of(IN_DOUBT, COMMITTED)) {
            broker.vpn
                    .prepare(xid, WorkUnit.publishing(TestVpn.message("t", "x")))
                    .orThrow();
        }
        broker.administration.transactions().commit(COMMITTED);
        System.out.println("ready");
        System.in.readAllBytes();
    }
}
