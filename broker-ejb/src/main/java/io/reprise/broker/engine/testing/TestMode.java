package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.DispatchTimer;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.feature.Instrumentation;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.maintenance.PublisherEvictor;
import io.reprise.broker.engine.routing.EngineVpn;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.spi.ClockLead;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.testing.JournalEntry;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Instruments one engine for tests, and lets the test kit control it. Thread-safe. */
public final class TestMode implements Instrumentation, TestControl {
    private final FeatureHost features;
    private final ControlledClock clock = new ControlledClock();
    private final Faults faults = new Faults();
    private final Map<String, Journal> journals = new ConcurrentHashMap<>();

    public TestMode(FeatureHost features) {
        this.features = features;
    }

    public ClockLead lead() {
        return new ClockLead(clock::leadMillis);
    }

    @Override
    public InstantSource clock(InstantSource realTime) {
        return lead().addTo(realTime);
    }

    @Override
    public DispatchTimer timer(DispatchTimer realTime) {
        return clock.timer(realTime);
    }

    /** A test that counts redeliveries should not have to wait for them. */
    @Override
    public Duration maxFailurePause(Duration configured) {
        return Duration.ZERO;
    }

    @Override
    public LiveFeed feed(VpnCore core, LiveFeed feed) {
        return new ObservedFeed(feed, core, journalOf(core.store().vpn()));
    }

    @Override
    public VpnSpi connection(CallScope scope, VpnSpi connection) {
        return new ControlledVpn(connection, scope, clock, faults, journalOf(connection.name()));
    }

    private Journal journalOf(String vpnName) {
        return journals.computeIfAbsent(vpnName, name -> new Journal());
    }

    @Override
    public void advance(Duration time) {
        // Failures and non-persistent sends are answered before they are stored, and must get the earlier time.
        features.epochs().forEach(TestMode::awaitCommits);
        clock.advance(time);
        features.epochs().forEach(VpnEpoch::runBackgroundTasks);
    }

    private static void awaitCommits(VpnEpoch epoch) {
        epoch.core().callOnCommitter(state -> true);
    }

    @Override
    public void failNextCommit() {
        faults.failNextCommit();
    }

    @Override
    public void loseNextAcknowledgement() {
        faults.loseNextAcknowledgement();
    }

    @Override
    public VpnSpi faultless(String vpnName) {
        CallScope scope = features.scope(Caller.management(vpnName));
        VpnSpi vpn = new EngineVpn(scope, ClientCounters.ANONYMOUS);
        return new ControlledVpn(vpn, scope, clock, new Faults(), journalOf(vpnName));
    }

    @Override
    public void cancelFaults() {
        faults.cancel();
    }

    @Override
    public void restart() {
        features.epochs().forEach(VpnEpoch::restart);
    }

    @Override
    public void forget() {
        for (VpnEpoch epoch : features.epochs()) {
            dropDelayedTopicMessages(epoch.core());
            epoch.core().write(TestMode::forgetDuplicateIds).await().orThrow();
            new PublisherEvictor(epoch.core(), 0).runOnce();
            epoch.live().discardHistoryAndDelayed();
        }
        journals.values().forEach(Journal::clear);
    }

    private static void forgetDuplicateIds(Draft draft) {
        VpnState state = draft.state();
        if (state.keys().duplicateIdCount() > 0) {
            draft.addEffect(new Effect.DuplicateIdsForgotten(state.lastMsgId()));
        }
    }

    private static void dropDelayedTopicMessages(VpnCore core) {
        List<Long> msgIds = core.callOnCommitter(state -> {
            List<Long> delayed = new ArrayList<>();
            state.snapshots().forEachInLane(DelayedSlots.LANE, 0, delayed::add);
            return delayed;
        });
        for (long msgId : msgIds) {
            MessageSlot slot = core.reader().slot(msgId);
            if (slot != null) {
                core.write(draft -> drop(slot, draft));
            }
        }
    }

    private static void drop(MessageSlot delayed, Draft draft) {
        int generation = draft.state().snapshots().generationOf(delayed.msgId());
        AckRef ref = new AckRef(VpnState.SNAPSHOTS, generation, delayed.msgId(), delayed.sizeBytes());
        if (draft.isOnEndpoint(ref)) {
            draft.remove(ref, DelayedSlots.DROPPED);
        }
    }

    @Override
    public List<JournalEntry> journal(String vpnName) {
        awaitCommits(epoch(vpnName));
        return journalOf(vpnName).entries();
    }

    @Override
    public Backlogs backlogs(String vpnName) {
        VpnCore core = epoch(vpnName).core();
        return core.callOnCommitter(state -> {
            List<Backlog> backlogs = new ArrayList<>();
            for (EndpointConfig config : core.directory().all()) {
                EndpointState endpoint = state.endpoint(config.id());
                boolean replaying =
                        endpoint != null && endpoint.replay().state().isRunning();
                if (replaying || (endpoint != null && endpoint.messages() > 0)) {
                    backlogs.add(new Backlog(config.kind(), config.name(), replaying));
                }
            }
            return new Backlogs(backlogs, state.branches().size());
        });
    }

    private VpnEpoch epoch(String vpnName) {
        return features.scope(Caller.management(vpnName)).epoch();
    }
}
