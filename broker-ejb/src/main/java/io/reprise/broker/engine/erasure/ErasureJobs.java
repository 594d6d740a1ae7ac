package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.store.FencedException;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.erasure.ErasureView;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.ErasureRow;
import io.reprise.broker.model.work.SerialWork;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The erasure jobs of a VPN during one ownership epoch. They take turns in one background task, whose runs are short while the VPN is
 * busy. Thread-safe; the monitor guards changes to the list of jobs, and is not held during their steps.
 */
public final class ErasureJobs implements BackgroundTask {
    static final int MAX_RUNNING = 16;
    /** Applies to erasures and to dry runs separately. */
    static final int MAX_FINISHED = 100;

    private static final System.Logger LOG = SafeLogger.of(ErasureJobs.class);
    /** With a second between runs, this leaves a busy VPN most of a processor. */
    private static final Duration BUSY_RUN = Duration.ofMillis(360);

    private static final Duration QUIET_RUN = Duration.ofSeconds(3);
    /** A VPN is busy once it has made this many commits since the last run. */
    private static final int BUSY_COMMITS = 50;

    private final ErasureContext context;
    private final VpnCore core;
    private final SerialWork worker;
    /** Newest first. */
    private final List<ErasureJob> jobs = new CopyOnWriteArrayList<>();
    /** False until the table has been read, and again after an insert whose outcome is unknown. */
    private volatile boolean loaded;

    private long commitNoAfterRun;

    public ErasureJobs(ErasureContext context) {
        this.context = context;
        this.core = context.core();
        this.worker = new SerialWork(context.background(), this::advance);
    }

    synchronized ErasureView start(Criteria criteria, boolean dryRun, String requestedBy) {
        load();
        if (running().size() >= MAX_RUNNING) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "VPN '" + core.store().vpn() + "' already runs " + MAX_RUNNING
                            + " erasures. Wait until one is complete.");
        }
        ErasureJob job =
                new ErasureJob(context, UUID.randomUUID().toString(), newRecord(criteria, requestedBy), dryRun);
        ErasureView started = job.view();
        insert(job);
        if (!dryRun) {
            context.live().eraser().eraseDirect(criteria::matches);
        }
        worker.signal();
        return started;
    }

    /** Fixes what the job covers. Wills are read first, so that one that is published meanwhile is not missed. */
    private JobRecord newRecord(Criteria criteria, String requestedBy) {
        record Moment(JobRecord.Request request, OpenTransactions transactions) {}

        List<SessionMessages.Found> inSessions =
                new SessionMessages(core, criteria).find(SessionMessages.Found::matches);
        context.live().flushAndWait(core.timeoutMillis());
        Moment now = core.callOnCommitter(state -> new Moment(
                JobRecord.Request.at(state, requestedBy, core.clock().millis()), OpenTransactions.of(context, state)));
        JobRecord job = new JobRecord(now.request(), criteria);
        for (SessionMessages.Found found : inSessions) {
            if (found.isWill()) {
                job.addPending(ErasurePlace.WILL, found.crc32c());
            } else {
                job.count(ErasurePlace.MQTT_SESSION, 1);
            }
        }
        now.transactions().matches(job).forEach(match -> job.addPending(ErasurePlace.TRANSACTION, match.crc32c()));
        return job;
    }

    private void insert(ErasureJob job) {
        try {
            job.save();
        } catch (StoreUnavailableException | FencedException e) {
            loaded = false;
            throw new BrokerException(
                    ErrorCode.OUTCOME_UNKNOWN,
                    "Erasure " + job.view().id() + " may not have started; it is safe to ask again: " + e.getMessage(),
                    e);
        }
        jobs.add(0, job);
    }

    List<ErasureView> list() {
        load();
        return jobs.stream().map(ErasureJob::view).toList();
    }

    @Override
    public void runOnce() {
        load();
        worker.runHere();
        forgetOldest(true);
        forgetOldest(false);
    }

    @Override
    public String failure() {
        return jobs.stream()
                .map(ErasureJob::lastFailure)
                .filter(failure -> !failure.isEmpty())
                .findFirst()
                .orElse("");
    }

    private void load() {
        if (!loaded) {
            readTable();
        }
    }

    private synchronized void readTable() {
        for (ErasureRow row : core.store().erasures().all()) {
            if (jobs.stream().noneMatch(job -> job.view().id().equals(row.jobId()))) {
                resume(row);
            }
        }
        jobs.sort(Comparator.comparingLong(job -> -job.view().requestedMillis()));
        loaded = true;
    }

    private void resume(ErasureRow row) {
        try {
            jobs.add(new ErasureJob(context, row.jobId(), JobRecord.decode(row.content()), false));
        } catch (MalformedWireException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Erasure " + row.jobId() + " of VPN '" + row.vpn() + "' cannot be read: " + e.getMessage()
                            + ". Delete its row from the table erasure, and repeat the request.");
        }
    }

    private List<ErasureJob> running() {
        return jobs.stream().filter(job -> !job.isComplete()).toList();
    }

    private void advance() {
        long startNanos = System.nanoTime();
        List<ErasureJob> ready = running();
        while (!ready.isEmpty() && System.nanoTime() - startNanos < runLimit().toNanos()) {
            ready = ready.stream().filter(ErasureJob::advance).toList();
        }
        commitNoAfterRun = core.summary().lastCommitNo();
    }

    private Duration runLimit() {
        return core.summary().lastCommitNo() - commitNoAfterRun >= BUSY_COMMITS ? BUSY_RUN : QUIET_RUN;
    }

    private void forgetOldest(boolean dryRuns) {
        jobs.stream()
                .filter(job -> job.isComplete() && job.view().dryRun() == dryRuns)
                .sorted(Comparator.comparingLong(job -> -job.view().completedMillis()))
                .skip(MAX_FINISHED)
                .forEach(this::forget);
    }

    private synchronized void forget(ErasureJob job) {
        if (!job.view().dryRun()) {
            core.store().erasures().delete(job.view().id());
        }
        jobs.remove(job);
    }
}
