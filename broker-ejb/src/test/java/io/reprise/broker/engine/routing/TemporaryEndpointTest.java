package io.reprise.broker.engine.routing;

import static io.reprise.broker.engine.fixture.Consumers.endReason;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.store.EndpointEntity;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests queues and topic endpoints that exist only as long as their owner. */
class TemporaryEndpointTest {
    private TestVpn broker = TestVpn.start();

    @AfterEach
    void stop() {
        broker.close();
    }

    private TemporaryEndpoint queue() {
        return broker.createTemporary(new TemporaryRequest.Queue());
    }

    private TemporaryEndpoint subscription(String topic) {
        return broker.createTemporary(new TemporaryRequest.Subscription(TopicFilter.of(topic), ""));
    }

    private TemporaryEndpoint shared(String name, String topic, String selector) {
        return broker.createTemporary(new TemporaryRequest.SharedSubscription(name, TopicFilter.of(topic), selector));
    }

    private ConsumerFlow bind(TemporaryEndpoint endpoint) {
        return broker.bind(new BindRequest(endpoint.kind(), endpoint.name(), "test"));
    }

    private ConsumerSession consume(TemporaryEndpoint endpoint) {
        return bind(endpoint).openSession();
    }

    private List<String> names(EndpointKind kind) {
        return broker.administration.endpoints(kind, "", 100).stream()
                .map(EndpointView::name)
                .filter(name -> !name.equals("#DEAD_MSG_QUEUE"))
                .toList();
    }

    private List<String> storedNames() {
        return broker.rows().loadConfiguration().stream()
                .filter(EndpointEntity.class::isInstance)
                .map(row -> ((EndpointEntity) row).name())
                .toList();
    }

    private static void assertRejected(ErrorCode code, Runnable call) {
        assertThatExceptionOfType(BrokerException.class)
                .isThrownBy(call::run)
                .satisfies(e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void temporaryQueueReceivesAndRedeliversMessages() {
        TemporaryEndpoint queue = queue();
        ConsumerSession session = consume(queue);
        broker.publish("#P2P/QUE/" + queue.name(), "reply");
        Delivery first = TestVpn.next(session);

        session.apply(first, DeliveryAction.FAIL);
        Delivery again = TestVpn.next(session);

        assertThat(TestVpn.text(again)).isEqualTo("reply");
        assertThat(again.deliveryCount()).isEqualTo(2);
        broker.acknowledge(again);
        assertThat(broker.spooled(queue.name())).isZero();
    }

    @Test
    void temporaryTopicEndpointStoresMatchesPublishedAfterItsCreation() {
        broker.publish("a/b", "before");
        TemporaryEndpoint endpoint = subscription("a/*");

        broker.publish("a/b", "after");
        broker.publish("b/b", "elsewhere");

        assertThat(broker.drain(consume(endpoint))).containsExactly("after");
    }

    @Test
    void closeDeletesTheEndpointAndItsMessages() {
        TemporaryEndpoint queue = queue();
        ConsumerFlow flow = bind(queue);
        broker.publish("#P2P/QUE/" + queue.name(), "never read");

        queue.close();
        queue.close();

        assertThat(names(EndpointKind.QUEUE)).isEmpty();
        assertThat(endReason(flow)).contains("was deleted");
        assertThat(broker.administration.statistics().spooledMsgCount()).isZero();
        assertThat(broker.publish("#P2P/QUE/" + queue.name(), "too late"))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.NO_SUCH_QUEUE));
    }

    @Test
    void anEmptyQueueIsGoneAtOnceWithoutACommit() {
        TemporaryEndpoint queue = queue();
        ConsumerFlow flow = bind(queue);
        long commitNo = broker.core().callOnCommitter(VpnState::lastCommitNo);

        queue.close();

        assertThat(broker.core().callOnCommitter(VpnState::lastCommitNo)).isEqualTo(commitNo);
        assertThat(names(EndpointKind.QUEUE)).isEmpty();
        assertThat(endReason(flow)).contains("was deleted");
        assertThat(broker.publish("#P2P/QUE/" + queue.name(), "too late"))
                .isInstanceOfSatisfying(
                        Rejected.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.NO_SUCH_QUEUE));
    }

    @Test
    void closedQueuesLeaveNoStateBehind() {
        int before = endpointStates();
        queue().close();
        queue().close();
        broker.backgroundTasks.runAll();
        assertThat(endpointStates()).isEqualTo(before);

        queue().close();
        broker = broker.restarted();
        broker.awaitCommitter();
        assertThat(endpointStates()).isEqualTo(before);
    }

    private int endpointStates() {
        return broker.core().callOnCommitter(state -> state.endpoints().size());
    }

    @Test
    void theRowsOfClosedQueuesAreDeletedByTheNextCreationTheBackgroundTaskOrARestart() {
        queue().close();
        TemporaryEndpoint second = queue();
        assertThat(storedNames()).filteredOn(EndpointName::isTemporary).containsExactly(second.name());

        second.close();
        broker.backgroundTasks.runAll();
        assertThat(storedNames()).noneMatch(EndpointName::isTemporary);

        queue().close();
        broker = broker.restarted();
        broker.awaitCommitter();
        assertThat(names(EndpointKind.QUEUE)).isEmpty();
        assertThat(storedNames()).noneMatch(EndpointName::isTemporary);
    }

    @Test
    void temporaryEndpointIsListedAndHasAQuota() {
        TemporaryEndpoint queue = queue();
        TemporaryEndpoint endpoint = subscription("t");

        assertThat(names(EndpointKind.QUEUE)).containsExactly(queue.name());
        EndpointSettings settings = broker.administration
                .endpoint(EndpointKind.TOPIC_ENDPOINT, endpoint.name())
                .orElseThrow()
                .settings();
        assertThat(settings.maxSpoolBytes()).isEqualTo(5_000_000_000L);
        assertThat(settings.rejectMsgToSender()).isEqualTo(RejectToSender.ALWAYS);
        assertThat(broker.queueStatistics(queue.name()).spooledMsgCount()).isZero();
    }

    @Test
    void sharedSubscriptionExistsUntilItsLastConsumerCloses() {
        TemporaryEndpoint first = shared("s", "t", "");
        TemporaryEndpoint second = shared("s", "t", "");
        ConsumerSession one = consume(first);
        ConsumerSession other = consume(second);

        broker.publish("t", "1");
        broker.publish("t", "2");
        Delivery toOne = TestVpn.next(one);
        Delivery toOther = TestVpn.next(other);
        assertThat(List.of(TestVpn.text(toOne), TestVpn.text(toOther))).containsExactlyInAnyOrder("1", "2");
        broker.acknowledge(toOne);
        broker.acknowledge(toOther);

        first.close();
        first.close();
        assertThat(names(EndpointKind.TOPIC_ENDPOINT)).containsExactly(second.name());
        second.close();
        assertThat(names(EndpointKind.TOPIC_ENDPOINT)).isEmpty();
    }

    @Test
    void sharedSubscriptionInUseRejectsAnotherTopicOrSelector() {
        TemporaryEndpoint first = shared("s", "t", "x = 1");

        assertRejected(ErrorCode.NOT_ALLOWED, () -> shared("s", "other", "x = 1"));
        assertRejected(ErrorCode.NOT_ALLOWED, () -> shared("s", "t", "x = 2"));

        first.close();
        assertThat(shared("s", "other", "").name()).isEqualTo(first.name());
    }

    @Test
    void invalidSelectorIsRejectedAndCreatesNoEndpoint() {
        assertRejected(
                ErrorCode.INVALID_SELECTOR,
                () -> broker.createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("t"), "x = = 1")));

        assertThat(names(EndpointKind.TOPIC_ENDPOINT)).isEmpty();
    }

    @Test
    void administratorCannotCreateChangeOrDeleteATemporaryEndpoint() {
        TemporaryEndpoint endpoint = subscription("t");
        EndpointKind kind = EndpointKind.TOPIC_ENDPOINT;
        TopicFilter filter = TopicFilter.of("u");

        assertRejected(ErrorCode.NOT_ALLOWED, () -> broker.createQueue("#TEMP/mine"));
        assertRejected(
                ErrorCode.NOT_ALLOWED,
                () -> broker.administration.changeEndpoint(
                        kind,
                        endpoint.name(),
                        TestVpn.topicEndpoint().with(EndpointAttributes.EGRESS_ENABLED, false),
                        -1));
        assertRejected(ErrorCode.NOT_ALLOWED, () -> broker.administration.deleteEndpoint(kind, endpoint.name()));
        assertRejected(
                ErrorCode.NOT_ALLOWED, () -> broker.administration.addSubscription(kind, endpoint.name(), filter));
        assertRejected(
                ErrorCode.NOT_ALLOWED,
                () -> broker.administration.removeSubscription(kind, endpoint.name(), TopicFilter.of("t")));
        assertThat(names(kind)).containsExactly(endpoint.name());
    }

    @Test
    void replayOfATemporaryEndpointIsRejected() {
        ReplayLogs.enable(broker);
        TemporaryEndpoint endpoint = subscription("t");
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());

        assertRejected(
                ErrorCode.REPLAY_TEMPORARY_ENDPOINT,
                () -> broker.replay().start(MANAGEMENT, endpoint.kind(), endpoint.name(), all));
        assertRejected(ErrorCode.REPLAY_TEMPORARY_ENDPOINT, () -> bind(endpoint).startReplay("mine", all));
    }

    @Test
    void restartHidesLeftoverEndpointsAndDeletesThemInTheFirstCommit() {
        TemporaryEndpoint queue = queue();
        TemporaryEndpoint endpoint = subscription("t");
        broker.createQueue("kept", "t");
        broker.publish("t", "both");
        ConsumerSession session = consume(endpoint);
        TestVpn.next(session);
        long before = broker.lastCommitNo();

        broker = broker.restarted();

        assertThat(names(EndpointKind.TOPIC_ENDPOINT)).isEmpty();
        assertThat(names(EndpointKind.QUEUE)).containsExactly("kept");
        broker.awaitCommitter();
        assertThat(storedNames()).noneMatch(EndpointName::isTemporary);
        List<EndpointState> left = broker.core().callOnCommitter(state -> List.copyOf(state.endpoints()));
        assertThat(left).hasSize(2);
        assertThat(broker.administration.statistics().spooledMsgCount()).isOne();
        assertThat(broker.lastCommitNo()).isGreaterThan(before);
        endpoint.close();
        queue.close();
        assertThat(broker.publish("t", "again")).isInstanceOf(Stored.class);
    }

    /** A branch that sends to or acknowledges from a deleted endpoint commits without that endpoint [LOG.md L26]. */
    @Test
    void branchCommittedAfterARestartSkipsTemporaryEndpoints() {
        broker.createQueue("kept", "t");
        TemporaryEndpoint endpoint = subscription("in");
        subscription("t");
        broker.publish("in", "work");
        Delivery work = TestVpn.next(consume(endpoint));
        BranchId branch = new BranchId(7, new byte[] {1}, new byte[] {2});
        broker.vpn
                .prepare(branch, new WorkUnit().acknowledge(work).publish(TestVpn.message("t", "result")))
                .orThrow();
        broker.backgroundTasks.runAll();

        broker = broker.restarted();

        assertThat(broker.vpn.commitPrepared(branch)).isInstanceOf(Stored.class);
        assertThat(broker.drain(broker.consume("kept"))).containsExactly("result");
        assertThat(broker.vpn.preparedBranches()).isEmpty();
        assertThat(broker.administration.statistics().spooledMsgCount()).isZero();
        broker = broker.restarted();
        assertThat(broker.vpn.preparedBranches()).isEmpty();
    }

    @Test
    void failedDeletionIsRetriedByTheBackgroundTask() {
        TemporaryEndpoint queue = queue();
        broker.publish("#P2P/QUE/" + queue.name(), "never read");
        broker.rows().refuseNextAppend("disk full");

        queue.close();
        assertThat(names(EndpointKind.QUEUE)).containsExactly(queue.name());
        broker.backgroundTasks.runAll();

        assertThat(names(EndpointKind.QUEUE)).isEmpty();
    }

    @Test
    void creationWithAnUnknownOutcomeLeavesNoEndpoint() {
        broker.script.interceptNextAppend(ScriptedStore.Script.THROW_AFTER_STORING);
        assertRejected(ErrorCode.OUTCOME_UNKNOWN, this::queue);

        broker.awaitServing();
        broker.awaitCommitter();

        assertThat(names(EndpointKind.QUEUE)).isEmpty();
        assertThat(storedNames()).noneMatch(EndpointName::isTemporary);
    }

    @Test
    void restartOnMariaDbDeletesUnclosedTemporaryEndpoints() {
        try (TestBroker first = TestBroker.onNewDatabase()) {
            TemporaryEndpoint queue = first.createTemporary(new TemporaryRequest.Queue());
            first.createTemporary(new TemporaryRequest.Subscription(TopicFilter.of("t"), "x > 1"));
            first.createTemporary(new TemporaryRequest.SharedSubscription("s", TopicFilter.of("t"), ""));
            assertThat(first.vpn.commit(WorkUnit.publishing(TestVpn.message("#P2P/QUE/" + queue.name(), "never read"))))
                    .isInstanceOf(Stored.class);

            try (TestBroker next = first.restarted()) {
                assertThat(next.administration.endpointCount(EndpointKind.TOPIC_ENDPOINT))
                        .isZero();
                assertThat(next.administration.endpointCount(EndpointKind.QUEUE))
                        .isOne();
                // The first commit after the restart deletes the temporary endpoints.
                Awaitility.await()
                        .atMost(SOON)
                        .until(() -> next.administration.statistics().spooledMsgCount() == 0);
                try (TestBroker third = next.restarted()) {
                    assertThat(third.administration.endpointCount(EndpointKind.QUEUE))
                            .isOne();
                }
            }
        }
    }
}
