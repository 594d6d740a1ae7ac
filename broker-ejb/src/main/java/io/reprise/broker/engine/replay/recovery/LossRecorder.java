package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.log.RollForward;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.replay.feed.ReplayDecider;
import io.reprise.broker.engine.replay.feed.ReplayPlan;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.UnconsumedCopies;
import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an endpoint's {@link LostWork} up to date when a replay starts [LOG.md L48].
 *
 * <p>For example, a recovery from Monday's point is cancelled halfway. Tuesday's backup lacks the other half, just as the tables do, so
 * Tuesday's point is still right. On Wednesday, a second recovery from Monday's point brings that half back. From then on, Tuesday's
 * backup and point would lose it again, so that point must no longer count as covered. Each start therefore takes these steps:
 *
 * <ol>
 *   <li>If the endpoint's last replay was from a point and did not finish, it records that loss.
 *   <li>If the new replay is from a point, it marks the losses since that point as superseded.
 *   <li>If that replay leaves out work itself, through a selector or a gap, it records a new loss.
 * </ol>
 *
 * <p>These rows are stored together with the start, so a refused start changes nothing, and a crash cannot separate them.
 */
public final class LossRecorder implements ReplayDecider.StoredWithStart {
    private final VpnCore core;
    private final RecoveryCatalog catalog;
    private final EndpointConfig endpoint;
    private final @Nullable RollForward rollForward;
    private final boolean omitsWork;

    /**
     * Whether the start repeats a running replay of which nothing has been consumed. That loses no work: a backup taken between the two
     * starts lacks exactly what the new replay redoes.
     */
    private final boolean restartsUntouched;

    /**
     * Blocks on the database.
     *
     * @param acceptsGap whether a single replay starts despite a gap. A recovery's own row records that
     */
    public LossRecorder(
            VpnCore core, RecoveryCatalog catalog, EndpointConfig endpoint, ReplayPlan plan, boolean acceptsGap) {
        this.core = core;
        this.catalog = catalog;
        this.endpoint = endpoint;
        rollForward = plan.scope().rollForward();
        omitsWork = acceptsGap || !plan.scope().selector().isEmpty();
        EndpointReplay last = core.dispatchOf(endpoint).storedSummary().replay();
        restartsUntouched = rollForward != null
                && last.state().isRunning()
                && rollForward.equals(last.scope().rollForward())
                && acknowledgedNothingSince(core, endpoint, rollForward.beganCommitNo());
    }

    private static boolean acknowledgedNothingSince(VpnCore core, EndpointConfig endpoint, long commitNo) {
        CommitRange commits = new CommitRange(commitNo, core.summary().lastCommitNo());
        return LogReader.translatingReadFailures(() -> new AckReader(core).in(endpoint.id(), commits, null))
                .msgIds()
                .isEmpty();
    }

    @Override
    public Optional<ConfigurationPlan> plan(EndpointState before, long commitNo) {
        List<RedoRecord> changed = changes(EndpointSummary.of(before), commitNo);
        return changed.isEmpty() ? Optional.empty() : Optional.of(catalog.planStoring(changed));
    }

    /** Returns those of the points that a start would now leave uncovered. */
    public List<StoredPoint> wouldBreak(List<StoredPoint> points) {
        List<RedoRecord> changed = changes(core.dispatchOf(endpoint).storedSummary(), Long.MAX_VALUE);
        return points.stream()
                .filter(point ->
                        changed.stream().map(LostWork::new).anyMatch(lost -> lost.breaks(point, endpoint.id())))
                .toList();
    }

    private List<RedoRecord> changes(EndpointSummary before, long commitNo) {
        long id = catalog.nextReplayId();
        Optional<RedoRecord> previous =
                unfinished(before).map(last -> new UnfinishedReplay(id, endpoint, last.beganCommitNo()));
        List<RedoRecord> changed = new ArrayList<>();
        previous.map(replay -> superseded(new LostWork(replay), commitNo).orElse(replay))
                .ifPresent(changed::add);
        catalog.losses().forEach(lost -> superseded(lost, commitNo).ifPresent(changed::add));
        if (rollForward != null && omitsWork) {
            changed.add(new UnfinishedReplay(id + 1, endpoint, commitNo));
        }
        return changed;
    }

    private Optional<RedoRecord> superseded(LostWork lost, long commitNo) {
        return rollForward != null && lost.standsOn(endpoint) && lost.isAfter(rollForward.pointCommitNo())
                ? Optional.of(lost.supersededOn(endpoint, commitNo))
                : Optional.empty();
    }

    /** Returns the last replay if it was a single one from a point and left work undone. The endpoint forgets it at this start. */
    private Optional<RollForward> unfinished(EndpointSummary before) {
        EndpointReplay last = before.replay();
        boolean finished = last.state() == ReplayState.COMPLETE
                && before.unconsumed().equals(UnconsumedCopies.NONE)
                && before.replaySkippedMessages() == 0;
        return Optional.ofNullable(last.scope().rollForward())
                .filter(begun -> !finished && !last.scope().isRecovery())
                .filter(begun -> !(restartsUntouched && last.state().isRunning() && begun.equals(rollForward)));
    }
}
