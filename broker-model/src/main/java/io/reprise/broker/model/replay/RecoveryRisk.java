package io.reprise.broker.model.replay;

import java.util.Locale;

/**
 * Something outside the broker's control that can make a recovery's result wrong. It does not change the recovery's state.
 *
 * @param subject the name of the application, bean, endpoint or restore point
 * @param text sentences for the operator
 */
public record RecoveryRisk(Kind kind, String subject, String text) {
    /** The most risks of one kind that a recovery lists. A further one, with an empty subject, counts the rest. */
    public static final int MAX_PER_KIND = 10;

    /** The ordinals are stored. */
    public enum Kind {
        /** An application may still hold cached rows or keys from before the restore. */
        NOT_RESTARTED,
        /** Another bean writes to the same datasource, and its work is not redone. */
        UNRECOVERED_BEAN,
        /** The restored backup may not belong to the point. */
        UNVERIFIED_BACKUP,
        /** A consumer's database may have committed in another order than the broker. */
        UNCONTROLLED_ORDER,
        /** What a consumer sends cannot be dropped. */
        UNCONTROLLED_SENDS,
        /** The broker has no record of what some transactions sent, or of how they committed. */
        UNCHECKED_WORK,
        /** An application may have written to the restored tables before its restart. */
        NOT_STOPPED;

        /** Returns the value used in the management API. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
