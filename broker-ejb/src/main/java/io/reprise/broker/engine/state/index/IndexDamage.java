package io.reprise.broker.engine.state.index;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The damaged parts of the index that this owner has found, and their rebuilt rows until a checkpoint has stored them [LOG.md L57]. Thread-safe. */
public final class IndexDamage {
    private static final int MAX_DESCRIBED = 10;

    /** By first commit. There is at most one for each segment, and for each block outside a segment. */
    private final NavigableMap<Long, Finding> findings = new ConcurrentSkipListMap<>();

    /** By the block's first commit. A row without content is to be deleted. */
    private final Map<Long, byte[]> unwrittenRows = new ConcurrentHashMap<>();

    /** Used only by the commit thread. */
    private Map<Long, byte[]> writing = Map.of();

    /** @param obstacle why the rows cannot be rebuilt; empty if they were */
    public record Finding(long firstCommitNo, long endCommitNo, String problem, String obstacle) {
        public boolean isRebuilt() {
            return obstacle.isEmpty();
        }

        public String range() {
            return "log entries " + firstCommitNo + " to " + (endCommitNo - 1);
        }

        String detail() {
            return "the index in entry_block "
                    + (isRebuilt()
                            ? "was damaged (" + problem + "), and was rebuilt from the log without loss"
                            : "is damaged (" + problem + "), and cannot be rebuilt: " + obstacle);
        }

        public String text() {
            return range() + ": " + detail();
        }
    }

    void add(Finding finding) {
        findings.put(finding.firstCommitNo(), finding);
    }

    void rewrite(long firstCommitNo, byte[] content) {
        unwrittenRows.put(firstCommitNo, content);
    }

    @Nullable
    Finding at(long firstCommitNo) {
        return findings.get(firstCommitNo);
    }

    /** An operator has restored rows that could not be rebuilt. */
    void forgetFailureAt(long firstCommitNo) {
        findings.computeIfPresent(firstCommitNo, (first, finding) -> finding.isRebuilt() ? finding : null);
    }

    public List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    public void forget(Finding finding) {
        findings.remove(finding.firstCommitNo(), finding);
    }

    /** Returns the details of the first few findings, by range. Those that could not be rebuilt come first. */
    public Map<String, String> describe() {
        int all = findings.size();
        String cut = all > MAX_DESCRIBED
                ? ". Only " + MAX_DESCRIBED + " of " + all + " damaged parts have an alarm; repairLog checks them all"
                : "";
        return findings.values().stream()
                .sorted(Comparator.comparing(Finding::isRebuilt))
                .limit(MAX_DESCRIBED)
                .collect(Collectors.toMap(Finding::range, finding -> finding.detail() + cut));
    }

    public int unwrittenRows() {
        return unwrittenRows.size();
    }

    /** Returns the rows for the next checkpoint. */
    public Map<Long, byte[]> copy() {
        writing = Map.copyOf(unwrittenRows);
        return writing;
    }

    public void copyWritten() {
        writing.forEach(unwrittenRows::remove);
        writing = Map.of();
    }
}
