package io.reprise.broker.engine.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogFixture;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplayAgeLimitTest extends ReplayFixture {

    @BeforeEach
    void logOldMessages() {
        IntStream.range(0, 3)
                .forEach(i -> broker.publish("t/1", "x".repeat(100)).orThrow());
        broker.clock.advance(Duration.ofSeconds(100));
    }

    @Test
    void stalledReplayPostponesTheTrimForLessThanAMinute() {
        ReplayLogFixture log = new ReplayLogFixture(broker);
        broker.change("q", EndpointAttributes.MAX_SPOOL_BYTES, 150L);
        start(ReplayRequest.from(new ReplayStart.Beginning()));
        log.change(ReplayLogAttributes.MAX_MSG_AGE, 90L);
        broker.backgroundTasks.runAll();
        assertThat(log.ids()).hasSize(3);

        broker.clock.advance(Duration.ofSeconds(36));
        broker.backgroundTasks.runAll();

        assertThat(log.ids()).isEmpty();
    }

    @Test
    void queueKeepsTheCopiesOfAReplayDespiteItsLimit() {
        start(ReplayRequest.from(new ReplayStart.Beginning()));
        await(ReplayState.PENDING_COMPLETE);
        broker.change("q", EndpointAttributes.MAX_MSG_AGE, 10L);

        broker.backgroundTasks.runAll();

        assertThat(broker.spooled("q")).isEqualTo(3);
    }
}
