package io.reprise.broker.model.definition;

import java.util.Locale;

/**
 * Stored data that a change of the configuration destroys, counted when the change is planned.
 *
 * @param cause identifies the loss, so that two plans can be compared
 * @param count in the unit of the kind
 * @param description names the object, the amount, the cause and any restore points that break. The wording may change
 */
public record DataLoss(String vpn, Kind kind, String cause, long count, String description) {
    /** What is counted. */
    public enum Kind {
        MESSAGES("message", "messages"),
        LOGGED_MESSAGES("logged message", "logged messages"),
        HISTORY_BYTES("byte of message history", "bytes of message history"),
        SNAPSHOTS("snapshot", "snapshots"),
        CACHED_MESSAGES("message kept for live subscribers", "messages kept for live subscribers"),
        DUPLICATE_IDS("duplicate id", "duplicate ids");

        private final String singular;
        private final String plural;

        Kind(String singular, String plural) {
            this.singular = singular;
            this.plural = plural;
        }

        /** Returns the name in responses. */
        public String slug() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** @param cause the start of the sentence, up to the amount */
    public static DataLoss of(String vpn, String cause, long count, Kind kind) {
        return new DataLoss(
                vpn,
                kind,
                vpn + ": " + cause + " " + kind.plural,
                count,
                "VPN '" + vpn + "': " + cause + " " + count + " " + (count == 1 ? kind.singular : kind.plural) + ".");
    }
}
