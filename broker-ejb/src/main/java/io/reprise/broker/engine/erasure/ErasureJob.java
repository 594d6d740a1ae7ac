package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.store.ErasureRow;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.stream.Collectors;

/** Runs the steps of one erasure, stores its progress and reports it. One thread at a time runs it, and any may read its view. */
final class ErasureJob {
    /** The most obstacles that a view names. */
    static final int MAX_WAITS = 10;

    private static final System.Logger LOG = SafeLogger.of(ErasureJob.class);
    private static final System.Logger AUDIT = SafeLogger.of("io.reprise.broker.audit");
    /** A crash repeats at most this many steps, each of which reads or rewrites a page. */
    private static final int STEPS_PER_SAVE = 64;

    private final VpnCore core;
    private final String id;
    private final JobRecord job;
    private final boolean dryRun;
    private final Round round;
    private final RepeatedFailures failures = new RepeatedFailures();
    private volatile String lastFailure = "";
    private final long firstCommitNo;
    private int stepsUntilSave = STEPS_PER_SAVE;
    private volatile ErasureView view;

    ErasureJob(ErasureContext context, String id, JobRecord job, boolean dryRun) {
        this.core = context.core();
        this.id = id;
        this.job = job;
        this.dryRun = dryRun;
        this.round = new Round(context, job, dryRun);
        this.firstCommitNo = core.entries().firstReferenced(0).orElse(0);
        this.view = describe(List.of());
    }

    ErasureView view() {
        return view;
    }

    boolean isComplete() {
        return view.state() == ErasureState.COMPLETE;
    }

    /** Takes the next step. Returns false if the job is complete, or has to wait. */
    boolean advance() {
        try {
            saveIfDue();
            Round.Step step = round.step();
            stepsUntilSave = step.mustSave() ? 0 : stepsUntilSave - 1;
            saveIfDue();
            if (job.phase == JobRecord.Phase.COMPLETE && !dryRun) {
                audit();
            }
            // The obstacles of a removal stay listed while it checks them again.
            boolean isChecking = job.phase == JobRecord.Phase.REMOVE && step.equals(Round.Step.CONTINUE);
            view = describe(isChecking ? view.waitingFor() : step.waitingFor());
            lastFailure = "";
            return step.waitingFor().isEmpty() && !isComplete();
        } catch (StoreUnavailableException | FencedException | BrokerException e) {
            failed(System.Logger.Level.DEBUG, e);
        } catch (RuntimeException e) {
            failed(System.Logger.Level.ERROR, e);
        }
        return false;
    }

    /** Returns why the last step failed, or an empty string. Any thread. */
    String lastFailure() {
        return lastFailure;
    }

    private void failed(System.Logger.Level level, RuntimeException failure) {
        lastFailure = "erasure " + id + ": " + failure;
        LOG.log(failures.levelFor(level, failure), "A step of erasure " + id + " failed and will be retried", failure);
        // A job is not complete while its row has the criteria.
        if (job.phase != JobRecord.Phase.COMPLETE) {
            view = describe(List.of("another attempt after a failure: " + failure.getMessage()));
        }
    }

    private void saveIfDue() {
        if (stepsUntilSave == 0) {
            save();
            stepsUntilSave = STEPS_PER_SAVE;
        }
    }

    void save() {
        if (!dryRun) {
            core.store().erasures().save(new ErasureRow(core.store().vpn(), id, job.encode()));
        }
    }

    private void audit() {
        String places = job.counts.entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> ", " + count.getKey().text() + " " + count.getValue())
                .collect(Collectors.joining());
        AUDIT.log(
                System.Logger.Level.INFO,
                "user " + job.request.requestedBy() + ": erasure " + id + " in VPN '"
                        + core.store().vpn() + "' is complete: " + job.matchedMsgs + " messages" + places
                        + ", unreadable " + job.unreadable);
    }

    private ErasureView describe(List<String> waitingFor) {
        return new ErasureView(
                id,
                dryRun,
                job.request.requestedBy(),
                state(),
                percent(),
                job.matchedMsgs,
                Collections.unmodifiableMap(new EnumMap<>(job.counts)),
                job.unreadable,
                job.nearMiss,
                waitingFor.stream().distinct().limit(MAX_WAITS).toList(),
                job.request.timeMillis(),
                job.completedMillis);
    }

    private ErasureState state() {
        return switch (job.phase) {
            case WILLS, SEARCH -> ErasureState.SEARCHING;
            case REMOVE -> ErasureState.REMOVING;
            case SEARCH_HISTORY, SCRUB_HISTORY, SCRUB_LOG, SLOTS ->
                dryRun ? ErasureState.SEARCHING : ErasureState.SCRUBBING;
            case COMPLETE -> ErasureState.COMPLETE;
        };
    }

    /** The search counts for 80 %, by commit numbers. */
    private int percent() {
        if (job.phase == JobRecord.Phase.COMPLETE) {
            return 100;
        }
        long searched = job.isFull() ? job.nextRoundCommitNo : job.scannedCommitNo;
        if (searched >= job.request.commitNo()) {
            return state() == ErasureState.SCRUBBING ? 90 : 80;
        }
        return searched <= firstCommitNo
                ? 0
                : (int) (80 * (searched - firstCommitNo) / (job.request.commitNo() - firstCommitNo));
    }
}
