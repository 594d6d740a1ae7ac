package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.CommitOutcome.Unknown;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.store.PublisherSequence;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a query for the outcome of a one-phase commit, identified by its {@link CommitTicket}, gets a correct and final
 * answer. If the commit has not arrived yet, the query cancels it. Outcomes are stored like publisher sequences, but the limit on
 * publisher ids does not affect them [LOG.md L25].
 */
class L25TicketTest {
    private static final CommitTicket TICKET = new CommitTicket(-7, 100);

    private InMemoryBroker broker =
            InMemoryBroker.start(InstantSource.system(), settings -> settings.withMaxPublisherIds(1));

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void aRequestThatArrivesAfterItsCancellationIsRejected() {
        assertThat(resolve(TICKET)).isEqualTo(TicketDecider.CANCELLED);

        assertThat(commit(TICKET).await()).isEqualTo(TicketDecider.CANCELLED);
        assertThat(resolve(TICKET)).isEqualTo(TicketDecider.CANCELLED);
        assertThat(commit(TICKET.next(0)).await()).isInstanceOf(Stored.class);
        assertThat(commit(TICKET).await()).isEqualTo(TicketDecider.CANCELLED);
    }

    @Test
    void aQueryThatRacesWithItsCommitGetsTheSameOutcome() {
        Message message = Message.to(TopicName.of("t")).text("x").build();
        for (int channel = 0; channel < 200; channel++) {
            CommitTicket ticket = new CommitTicket(channel, 100);

            PendingOutcome commit =
                    broker.vpn().submit(WorkUnit.publishing(message).ticket(ticket));

            assertThat(resolve(ticket)).hasSameClassAs(commit.await());
        }
    }

    @Test
    void outcomesSurviveTheDeletionOfTheirLogRowsAndARestart() {
        CommitTicket cancelled = new CommitTicket(-8, 100);
        commit(TICKET).await().orThrow();
        resolve(cancelled);
        List<LogEntry> log = broker.store(Broker.DEFAULT_VPN).log();
        List<Long> entries = log.subList(log.size() - 2, log.size()).stream()
                .map(LogEntry::commitNo)
                .toList();
        LongStream.range(0, 600).forEach(n -> commit(new CommitTicket(1, 2 * n)).await());
        soon().until(() ->
                broker.store(Broker.DEFAULT_VPN).log().stream().noneMatch(entry -> entries.contains(entry.commitNo())));

        broker = broker.restarted();

        assertThat(resolve(TICKET)).isInstanceOf(Stored.class);
        assertThat(commit(cancelled).await()).isEqualTo(TicketDecider.CANCELLED);
    }

    @Test
    void outcomeOfAForgottenCommitIsUnknownButALaterOneCanStillBeCancelled() {
        commit(TICKET).await().orThrow();

        LongStream.range(0, TicketDecider.MAX_CHANNELS + 50)
                .forEach(n -> commit(new CommitTicket(n, 200)).await().orThrow());

        assertThat(resolve(TICKET)).isInstanceOf(Unknown.class);
        assertThat(resolve(new CommitTicket(-9, 300))).isEqualTo(TicketDecider.CANCELLED);
        soon().untilAsserted(() -> assertThat(broker.store(Broker.DEFAULT_VPN).checkpointRows(PublisherSequence.class))
                .hasSizeBetween(TicketDecider.MAX_CHANNELS, TicketDecider.MAX_CHANNELS + 2));
    }

    private PendingOutcome commit(CommitTicket ticket) {
        return broker.vpn()
                .submit(new WorkUnit()
                        .change(new SessionChange("s", "k", new byte[1]))
                        .ticket(ticket));
    }

    private CommitOutcome resolve(CommitTicket ticket) {
        return broker.vpn().commit(WorkUnit.resolving(ticket));
    }
}
