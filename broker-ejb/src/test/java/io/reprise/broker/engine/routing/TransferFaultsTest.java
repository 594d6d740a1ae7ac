package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.Faults;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.transfer.EndpointBacklog;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.topic.TopicName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a refused or failed step of a move between brokers loses nothing. */
class TransferFaultsTest extends QueueFixture {
    private static final EndpointKey TARGET = new EndpointKey(QUEUE, "q");

    private final Transfers transfers = broker.transfers();

    @Test
    void anExportRemovesTheOtherMessagesWhileOneIsInFlight() {
        List<Long> ids = List.of(publish("in flight"), publish("waiting"));
        Delivery delivery = TestVpn.next(broker.consume("q"));

        assertFails(ErrorCode.BACK_PRESSURE, () -> remove(ids), "still in flight");
        assertThat(broker.messageIdsOn("q")).containsExactly(delivery.msgId());

        broker.vpn.fail(delivery).await().orThrow();
        remove(ids);
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void anExportThatCannotReadKeepsItsMessages() {
        List<Long> ids = List.of(publish("kept"));

        Faults.withoutReads(broker, () -> assertFails(ErrorCode.DATABASE_UNAVAILABLE, () -> remove(ids)));

        assertThat(drain("q")).containsExactly("kept");
    }

    @Test
    void anImportNeedsItsEndpoint() {
        broker.administration.deleteEndpoint(QUEUE, "q");

        assertFails(ErrorCode.NOT_FOUND, () -> add("m", 1), "does not exist");
    }

    @Test
    void anImportRespectsTheQuotaOfTheVpn() {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(Map.of("maxMsgSpoolUsage", 1)), -1);
        add("a".repeat(600_000), 1);

        assertFails(ErrorCode.VPN_QUOTA_EXCEEDED, () -> add("b".repeat(600_000), 2));
        assertThat(broker.spooled("q")).isOne();
    }

    @Test
    void aQueryBehindAnImportReportsItAsStored() {
        Faults.race(
                broker,
                () -> add("m", 1),
                () -> broker.vpn.commit(WorkUnit.resolving(ticket(1))).orThrow());

        assertThat(drain("q")).containsExactly("m");
    }

    @Test
    void concurrentImportsKeepTheValueThatWasSentLast() {
        change("q", Map.of("lastValueKey", "key"));

        Faults.race(broker, () -> add("newer", 2), () -> add("older", 1));

        assertThat(drain("q")).containsExactly("newer");
    }

    @Test
    void anImportDoesNotReplaceAValueThatItCannotRead() {
        change("q", Map.of("lastValueKey", "key"));
        add("newer", 2);

        Faults.withoutReads(
                broker, () -> assertFails(ErrorCode.NOT_STORED, () -> add("older", 1), "Cannot read a last value"));

        assertThat(drain("q")).containsExactly("newer");
    }

    @Test
    void anImportReplacesAValueWhoseHeadIsDamaged() {
        change("q", Map.of("lastValueKey", "key"));
        add("damaged", 2);
        Faults.damageHead(broker, Collections.min(broker.messageIdsOn("q")));

        add("imported", 1);

        assertThat(drain("q")).containsExactly("imported");
        assertThat(broker.spooled("q")).isZero();
    }

    @Test
    void aReleaseCanBeRepeatedAfterFailuresAndAfterItsEnd() {
        transfers.hold(TARGET);
        publish("a");
        publish("b");

        Faults.withoutReads(broker, () -> assertFails(ErrorCode.DATABASE_UNAVAILABLE, () -> transfers.release(TARGET)));
        broker.rows().refuseNextAppend("disk full");
        assertThatThrownBy(() -> transfers.release(TARGET)).hasMessageContaining("disk full");
        publish("c");

        assertThat(transfers.release(TARGET)).isTrue();
        assertThat(transfers.release(TARGET)).isTrue();
        assertThat(drain("q")).containsExactly("a", "b", "c");
    }

    @Test
    void aReleaseFailsIfItsEndpointIsDeletedMeanwhile() {
        transfers.hold(TARGET);
        publish("held");
        Faults.beforeNextRead(broker, () -> broker.administration.deleteEndpoint(QUEUE, "q"));

        assertFails(ErrorCode.NOT_FOUND, () -> transfers.release(TARGET), "has been deleted");
    }

    @ParameterizedTest
    @MethodSource("placementSettings")
    @ExpectsBackgroundError("does not match its checksum")
    void aDamagedBodyDoesNotStopARelease(Map<String, ?> settings) {
        change("q", settings);
        transfers.hold(TARGET);
        Faults.damageBody(broker, publish("damaged"));
        publish("intact");

        transfers.release(TARGET);

        assertThat(transfers.backlogs()).noneMatch(EndpointBacklog::staged);
        assertThat(drain("q")).containsExactly("intact");
        assertThat(messages("q").after(0, 10))
                .extracting(MessageView::heldReason)
                .containsExactly("damaged");
    }

    static Stream<Map<String, ?>> placementSettings() {
        return Stream.of(
                Map.of(), Map.of("lastValueKey", "key"), Map.of("accessType", "non-exclusive", "partitionCount", 2));
    }

    private void remove(List<Long> msgIds) {
        transfers.remove(TARGET, broker.originBits(), msgIds);
    }

    private void add(String text, long sentMillis) {
        Message message = Message.to(TopicName.queueTopic("q"))
                .text(text)
                .property("key", "k")
                .senderTimestampMillis(sentMillis)
                .build();
        transfers.add(TARGET, List.of(new ImportedMessage(message, 0, Optional.empty(), false)), ticket(sentMillis));
    }

    private static CommitTicket ticket(long channel) {
        return new CommitTicket(channel, 2);
    }
}
