package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.maintenance.Checkpointer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import io.reprise.broker.model.topic.TopicName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Counts what requests with a temporary queue each cost in MariaDB, including the next checkpoint. */
@NeedsOwnDatabase
class TemporaryQueueStatementsTest {
    private static final long REQUESTS = 10;

    private final MariaDbServer server = MariaDbServer.shared();

    @Test
    void aRequestNeedsOneTransactionAndOneDelete() throws SQLException {
        String url = server.url(server.newDatabase());
        try (TestBroker broker = TestBroker.withoutPeriodicWork(
                        url, options -> Database.connect(url, server.user(), server.password(), options));
                Connection observer = server.connect("")) {
            Checkpointer checkpointer =
                    new Checkpointer(broker.core(), new AtomicLong(), new HistoryWriter(broker.core(), 1));
            receiveOneReply(broker);
            checkpointer.runOnce();
            Map<String, Long> before = L1OneStatementTest.statementCounts(observer);

            for (int i = 0; i < REQUESTS; i++) {
                receiveOneReply(broker);
            }
            checkpointer.runOnce();

            Map<String, Long> counts = L1OneStatementTest.statementCounts(observer);
            counts.replaceAll((name, count) -> count - before.getOrDefault(name, 0L));
            // The checkpoint adds one transaction, with a delete for each of an endpoint's three tables.
            assertThat(counts).containsEntry("Com_commit", REQUESTS + 1).containsEntry("Com_delete", REQUESTS + 3);
        }
    }

    private static void receiveOneReply(TestBroker broker) {
        try (TemporaryEndpoint replies = broker.createTemporary(new TemporaryRequest.Queue())) {
            broker.vpn
                    .commit(WorkUnit.publishing(TestVpn.message(TopicName.QUEUE_PREFIX + replies.name(), "reply")))
                    .orThrow();
            broker.vpn
                    .commit(WorkUnit.acknowledging(TestVpn.next(broker.consume(replies.name()))))
                    .orThrow();
        }
    }
}
