package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.model.store.LogEntry;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes all unneeded bytes from the log entries (one row per commit) that are older than the VPN's shortest {@code maxMsgAge}.
 * Compaction alone would leave a little beside each needed message, and in the newest entries of an idle log [LOG.md L16]. One run at a time.
 */
public final class AgeScrubber implements BackgroundTask {

    /** An entry that consumers drain slowly is rewritten at most this often. */
    private static final long PASS_INTERVAL_MILLIS = 20_000;

    private static final int PAGE_ENTRIES = 256;
    private static final int PAGE_HEAD_BYTES = 256 << 10;

    /** Bounds how much of the index one search reads beyond the first entry that is too young. */
    private static final int COMMITS_PER_SEARCH = 1 << 16;

    /** Bounds a run, so that other background tasks get the thread. */
    private static final int MAX_PAGES_PER_RUN = 200;

    private final VpnCore core;
    private final Scrubber scrubber;
    private long passStartMillis;
    private long cutoffMillis;
    private long nextCommitNo = 1;
    private long lastCommitNo;

    /** The entries to scrub next. They stay here while a checkpoint has not passed them, or the database fails. */
    private List<Long> page = List.of();

    public AgeScrubber(VpnCore core, Scrubber scrubber) {
        this.core = core;
        this.scrubber = scrubber;
    }

    @Override
    public void runOnce() {
        if (page.isEmpty() && nextCommitNo > lastCommitNo) {
            startPassIfDue();
        }
        for (int pages = 0; pages < MAX_PAGES_PER_RUN; pages++) {
            while (page.isEmpty() && nextCommitNo <= lastCommitNo) {
                page = nextPage();
            }
            if (page.isEmpty() || !scrubber.reach(page.get(page.size() - 1))) {
                return;
            }
            page.forEach(core.entries()::markScrubbed);
            // The reclaimer deletes the unreferenced entries, except the last.
            scrubber.scrub(page.stream()
                    .filter(commitNo -> core.entries().isAlive(commitNo)
                            || commitNo == core.summary().lastCommitNo())
                    .toList());
            page = List.of();
        }
    }

    private void startPassIfDue() {
        long nowMillis = core.clock().millis();
        if (Math.abs(nowMillis - passStartMillis) >= PASS_INTERVAL_MILLIS) {
            passStartMillis = nowMillis;
            shortestLimit().ifPresent(limit -> {
                cutoffMillis = nowMillis - limit.toMillis();
                nextCommitNo = 1;
                lastCommitNo = core.summary().lastCommitNo();
            });
        }
    }

    private Optional<Duration> shortestLimit() {
        return Stream.concat(
                        Stream.ofNullable(core.directory().replayLog())
                                .map(log -> log.settings().maxMsgAge()),
                        core.directory().all().stream()
                                .map(endpoint -> endpoint.settings().maxMsgAge()))
                .filter(limit -> !limit.isZero())
                .min(Comparator.naturalOrder());
    }

    /** Times increase with commits, so the first entry that is too young ends the pass. */
    private List<Long> nextPage() {
        long through = Math.min(lastCommitNo, nextCommitNo + COMMITS_PER_SEARCH);
        List<Long> candidates = core.entries().unscrubbed(nextCommitNo, through, PAGE_ENTRIES);
        if (candidates.isEmpty()) {
            nextCommitNo = through + 1;
            return List.of();
        }
        List<LogEntry> rows = core.store().readHeads(candidates, PAGE_HEAD_BYTES);
        List<Long> old = rows.stream()
                .filter(row -> row.lastTime() < cutoffMillis)
                .map(LogEntry::commitNo)
                .sorted()
                .toList();
        nextCommitNo =
                1 + (old.size() < rows.size() ? lastCommitNo : Collections.max(old.isEmpty() ? candidates : old));
        return old;
    }
}
