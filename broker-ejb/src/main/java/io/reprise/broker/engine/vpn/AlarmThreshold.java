package io.reprise.broker.engine.vpn;

/**
 * The thresholds of a quota alarm. The alarm clears at a lower usage than raises it, so that it does not flap.
 *
 * @param raisePercent usage above this raises the alarm
 * @param clearPercent usage at or below this clears it
 */
record AlarmThreshold(int raisePercent, int clearPercent) {
    /**
     * @param quotaBytes 0 means no quota, which is never exceeded
     */
    boolean isOver(long usedBytes, long quotaBytes, boolean wasOver) {
        int percent = wasOver ? clearPercent : raisePercent;
        return quotaBytes > 0 && usedBytes * 100.0 > quotaBytes * (double) percent;
    }

    /**
     * Returns whether usage is above the lower threshold. This cheap test rules out most endpoints without looking up
     * the alarm's state.
     */
    boolean mayBeOver(long usedBytes, long quotaBytes) {
        return isOver(usedBytes, quotaBytes, true);
    }

    /** Formats the usage for the alarm's detail text. */
    static String describeUsage(long usedBytes, long quotaBytes) {
        return usedBytes + " of " + quotaBytes + " B";
    }
}
