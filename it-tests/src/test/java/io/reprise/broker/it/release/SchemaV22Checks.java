package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tests for a database of schema V22 or later. */
abstract class SchemaV22Checks extends SchemaV18Checks {
    SchemaV22Checks(String vpnName) {
        super(vpnName);
    }

    @ParameterizedTest
    @EnumSource(names = {"POSITION", "PAUSE", "DUMP"})
    void recoversFromTheRestorePoint(RestorePoint.Source source) {
        String name = source.name();
        assertThat(replay.restorePoints(caller()).get(name))
                .returns(source, RestorePoint::source)
                .returns(EndpointNames.ofQueues(name), RestorePoint::endpoints)
                .returns(true, RestorePoint::covered);

        replay.start(caller(), QUEUE, name, ReplayRequest.since(name));

        assertThat(texts(name, 3)).containsExactly("lost 1", "lost 2", "waiting");
    }

    @Test
    void finishesTheRunningRecoveryAndRemembersItsDeadLetter() {
        assertThat(texts("recovering", 2)).containsExactly("to redo", "waiting");

        await().untilAsserted(() -> assertThat(replay.status(caller(), QUEUE, "recovering"))
                .returns(ReplayState.COMPLETE, ReplayStatus::state)
                .returns(1L, ReplayStatus::deadLetteredMsgs));
    }

    @Test
    void finishesTheReplayThroughADivert() {
        assertThat(texts("routed", 1)).containsExactly("diverted");
    }

    @Test
    void completesTheErasureAndDoesNotReplayItsMessage() {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(replay.erasures(caller()).list())
                        .singleElement()
                        .returns(ErasureState.COMPLETE, ErasureView::state)
                        .returns(1L, ErasureView::matchedMsgs));

        replay.start(caller(), QUEUE, "erasing", ReplayRequest.from(new ReplayStart.Beginning()));

        assertThat(texts("erasing", 1)).containsExactly("kept");
    }

    @Test
    void keepsTheAgeLimit() {
        assertThat(administration
                        .endpoint(QUEUE, "aging")
                        .orElseThrow()
                        .settings()
                        .maxMsgAge())
                .hasHours(1);
    }

    Caller caller() {
        return Caller.management(vpn.name());
    }
}
