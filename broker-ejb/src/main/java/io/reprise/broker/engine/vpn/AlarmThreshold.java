package io.reprise.broker.engine.vpn;

/**
 * A quota alarm is raised above the first percentage and clears at or below the second, lower one. The gap prevents
 * flapping.
 */
record AlarmThreshold(int raisePercent, int clearPercent) {
    /** A quota of 0 means no limit, and is never exceeded. */
    boolean isOver(long usedBytes, long quotaBytes, boolean wasOver) {
        int percent = wasOver ? clearPercent : raisePercent;
        return quotaBytes > 0 && usedBytes * 100.0 > quotaBytes * (double) percent;
    }

    /** Tests the lower threshold, which rules out most endpoints without looking up the alarm's state. */
    boolean mayBeOver(long usedBytes, long quotaBytes) {
        return isOver(usedBytes, quotaBytes, true);
    }

    static String describeUsage(long usedBytes, long quotaBytes) {
        return usedBytes + " of " + quotaBytes + " B";
    }
}
