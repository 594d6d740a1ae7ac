package io.reprise.broker.engine.replay.point;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.store.RestorePointRow;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the restore points and pauses that cannot be created or used. */
class RestorePointRefusalTest extends RestorePointFixture {
    private static final EndpointNames ONLY_Q = EndpointNames.ofQueues("q");
    private static final RestorePointRequest POINT = RestorePointRequest.named("p");
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @ParameterizedTest
    @CsvSource({"999, 1000", "3600001, 3600000"})
    void aPauseLastsFromASecondToAnHour(long refusedMillis, long acceptedMillis) {
        assertFails(
                ErrorCode.INVALID_PARAMETER,
                () -> points().pause(ONLY_Q, Duration.ofMillis(refusedMillis)),
                "1–3600 s");
        DeliveryPause accepted = points().pause(ONLY_Q, Duration.ofMillis(acceptedMillis));

        assertThat(points().pauses()).containsExactly(accepted);
    }

    @Test
    void aTemporaryQueueCannotBeChosen() {
        try (TemporaryEndpoint temporary = broker.createTemporary(new TemporaryRequest.Queue())) {
            EndpointNames names = EndpointNames.ofQueues("q", temporary.name());

            assertFails(ErrorCode.REPLAY_TEMPORARY_ENDPOINT, () -> points().pause(names, LIMIT));
            assertFails(ErrorCode.REPLAY_TEMPORARY_ENDPOINT, () -> points().create(POINT.of(names)));
        }

        assertThat(points().list()).isEmpty();
        assertThat(points().pauses()).isEmpty();
    }

    @Test
    void aPointDuringAPauseNamesThePausedEndpointsInAnyOrder() {
        RestorePointRequest during = POINT.during(
                points().pause(EndpointNames.ofQueues("q", "r"), LIMIT).id());

        assertFails(ErrorCode.INVALID_PARAMETER, () -> points().create(during.of(ONLY_Q)), "not those of the pause");
        assertThat(points().create(during.of(EndpointNames.ofQueues("r", "q")))
                        .endpoints()
                        .queues())
                .containsExactly("q", "r");
    }

    @Test
    void aPointCannotHaveBothAPauseAndABackup() {
        RestorePointRequest during = POINT.during(points().pause(ONLY_Q, LIMIT).id());
        BackupPosition backup = new BackupPosition(
                broker.administration().vpn().origin(), broker.store(VPN).lastCommitNo(), clock.millis(), List.of());

        assertFails(
                ErrorCode.INVALID_PARAMETER,
                () -> points().createForBackup(during, backup),
                "both a pause and a backup");
        assertThat(points().list()).isEmpty();
    }

    @Test
    void anAcknowledgementOnAnUnpausedQueueDoesNotPreventAPoint() {
        String pause = points().pause(EndpointNames.ofQueues("r"), LIMIT).id();
        process("m");

        assertThat(points().create(POINT.during(pause)).covered()).isTrue();
    }

    @Test
    void aDamagedPointIsNotCoveredAndCanBeDeleted() {
        create("damaged");
        broker.store(VPN).configuration(RestorePointRow.class).get(0).content()[2] ^= 1;
        create("intact");
        process("m");

        broker = broker.restarted();

        assertThat(points().get("damaged").covered()).isFalse();
        assertFails(ErrorCode.INVALID_PARAMETER, () -> start("damaged"), "a later restore point");
        points().delete("damaged");
        assertThat(points().list()).extracting(RestorePoint::name).containsExactly("intact");
        assertThat(replay("intact")).containsExactly("m");
    }
}
