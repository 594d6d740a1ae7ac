package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.ErrorAssertions.assertFails;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Acl;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Requests that must read the replay log while the database does not answer reads. */
class ReplayReadFailureTest {
    private static final Caller ADMIN = Caller.management(Broker.DEFAULT_VPN);
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    private final InMemoryBroker broker = InMemoryBroker.start();
    private final Replay replay = broker.broker().replay();
    private ReplicationGroupMsgId logged;

    @BeforeEach
    void logOneMessage() {
        broker.administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("maxSpoolUsage", 1, "ingressEnabled", true, "egressEnabled", true)));
        broker.administration().createEndpoint(QUEUE, "q", EndpointSettings.standard(QUEUE), List.of());
        logged = new ReplicationGroupMsgId(
                broker.administration().vpn().origin(),
                Acl.publish(broker.vpn(), "t").orThrow().firstMsgId());
        broker.store(Broker.DEFAULT_VPN).failReads(true);
    }

    @AfterEach
    void stop() {
        broker.store(Broker.DEFAULT_VPN).failReads(false);
        broker.close();
    }

    @Test
    void aRequestThatChangedNothingCanBeRetried() {
        assertFails(ErrorCode.DATABASE_UNAVAILABLE, () -> replay.preview(ADMIN, QUEUE, "q", WHOLE_LOG));
        assertFails(ErrorCode.DATABASE_UNAVAILABLE, () -> replay.copy(ADMIN, logged, QUEUE, "q"));

        assertThat(replay.status(ADMIN, QUEUE, "q").startCount()).isZero();
    }

    @Test
    void aStoredStartIsNotReportedAsRefused() {
        assertFails(ErrorCode.OUTCOME_UNKNOWN, () -> replay.start(ADMIN, QUEUE, "q", WHOLE_LOG));

        assertThat(replay.status(ADMIN, QUEUE, "q").startCount()).isOne();
    }
}
