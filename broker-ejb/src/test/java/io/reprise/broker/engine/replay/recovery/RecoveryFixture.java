package io.reprise.broker.engine.replay.recovery;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.RetiredFormats;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.point.RestorePointFixture;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** An application that consumes {@code q} and {@code r}, with a restore point {@code p} for both. */
public abstract class RecoveryFixture extends RestorePointFixture {

    protected static final EndpointNames BOTH = EndpointNames.ofQueues("q", "r");
    protected static final RecoveryOptions PARALLEL = new RecoveryOptions(false, true, false, 0);

    protected final List<ConsumerFlow> flows = new ArrayList<>();

    @BeforeEach
    protected void backUp() {
        points().create(RestorePointRequest.named("p").of(BOTH));
    }

    protected Recoveries recoveries() {
        return broker.broker().replay().recoveries(Caller.management(VPN));
    }

    protected static RecoveryRequest from(String point) {
        return new RecoveryRequest(point, BOTH, RecoveryOptions.DROP_SENDS);
    }

    /** Returns the position of a dump that begins now. */
    protected BackupPosition snapshot() {
        long commitNo = create("now").commitNo();
        points().delete("now");
        return new BackupPosition(broker.administration().vpn().origin(), commitNo, clock.millis(), List.of());
    }

    protected long stop(String point) {
        flows.forEach(ConsumerFlow::close);
        long id = recoveries().begin(from(point)).id();
        await(id, RecoveryState.STOPPED);
        return id;
    }

    protected long recover(RecoveryOptions options) {
        return recoveries().redo(stop("p"), options).id();
    }

    protected RecoveryStatus await(long id, RecoveryState state) {
        return soon().until(() -> recoveries().get(id), status -> status.state() == state);
    }

    protected void deadLetterInAnAttempt() {
        long id = recover(PARALLEL);
        broker.broker().vpn(VPN).reject(take("q", 1).get(0)).await();
        await(id, RecoveryState.INCOMPLETE);
    }

    protected List<String> covered() {
        return points().list().stream()
                .filter(RestorePoint::covered)
                .map(RestorePoint::name)
                .toList();
    }

    protected ConsumerSession session(String queue) {
        return session(queue, "");
    }

    protected ConsumerSession session(String queue, String selector) {
        ConsumerFlow flow = broker.bind(
                new BindRequest(EndpointKind.QUEUE, queue, "test", selector, Prefetch.NONE, RedeliveryOverride.NONE));
        flows.add(flow);
        return flow.openSession();
    }

    protected List<Delivery> take(String queue, int count) {
        ConsumerSession session = session(queue);
        return Stream.generate(() -> TestVpn.next(session)).limit(count).toList();
    }

    /** Offers each message to two consumers of each queue, and checks that they never get two at once. */
    protected List<String> redo(int count) {
        return redo(count, Stream.of("r", "r", "q", "q").map(this::session).toList());
    }

    protected List<String> redo(int count, List<ConsumerSession> sessions) {
        Supplier<List<Delivery>> poll = () -> sessions.stream()
                .flatMap(session -> Stream.ofNullable(receive(session, Duration.ZERO)))
                .toList();
        List<String> texts = new ArrayList<>();
        while (texts.size() < count) {
            List<Delivery> open = poll.get();
            open = open.isEmpty() ? soon().until(poll::get, found -> !found.isEmpty()) : open;
            assertThat(open).hasSize(1);
            texts.add(TestVpn.text(open.get(0)));
            acknowledge(open.get(0));
        }
        flows.forEach(ConsumerFlow::close);
        return texts;
    }

    protected SlotLease commitSlot(WorkUnit unit) {
        SlotLease lease = broker.broker().vpn(VPN).leaseSlot(unit);
        broker.store(VPN).slotTable().write(lease);
        broker.store(VPN).slotTable().commit(lease);
        return lease;
    }

    /** Prepares for {@link #upgradeFrom}. */
    protected void startWithoutCheckpoints() {
        broker.close();
        broker = InMemoryBroker.start();
        broker.store(VPN).failAlways(InMemoryVpnStore.Call.WRITE_CHECKPOINT, true);
        setUpAgain();
    }

    /** Restarts the broker as if an earlier release had written its log. */
    protected void upgradeFrom(int retiredLevel) {
        upgradeFrom(new RetiredFormats(retiredLevel));
    }

    protected void upgradeFrom(RetiredFormats formats) {
        InMemoryVpnStore store = broker.store(VPN);
        broker.close();
        formats.rewrite(store);
        broker = broker.restarted();
    }

    private void setUpAgain() {
        enableTheLog();
        BOTH.queues()
                .forEach(queue -> broker.administration()
                        .createEndpoint(EndpointKind.QUEUE, queue, TestVpn.queue(), TestVpn.filters(queue)));
        backUp();
    }

    /** Ends the replay to {@code q} as a trimmed log does. */
    protected void failTheReplay() {
        VpnCore core = Objects.requireNonNull(EngineInternals.core((EngineBroker) broker.broker(), VPN));
        new ReplayDecider(core)
                .end(core.endpoint(EndpointKind.QUEUE, "q").id(), 0, ReplayFailure.MESSAGE_UNAVAILABLE)
                .await()
                .orThrow();
    }
}
