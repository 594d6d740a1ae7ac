package io.reprise.broker.model.replay;

/** The reason why a replay failed. The ordinals are stored. */
public enum ReplayFailure {
    NONE("n/a", "The replay did not fail."),
    MESSAGE_UNAVAILABLE("REPLAY_MESSAGE_UNAVAILABLE", "The log was trimmed past the replay's position."),
    MESSAGE_REJECTED("REPLAY_MESSAGE_REJECTED", "A message exceeded the endpoint's quota or size limit."),
    LOG_MODIFIED("REPLAY_LOG_MODIFIED", "The replay log was deleted, or a change removed messages from it."),
    CANCELLED("REPLAY_CANCELLED", "An administrator or a new replay cancelled it."),
    TOPIC_MODIFIED("TOPIC_MODIFIED_ON_TOPIC_ENDPOINT", "The topic of the topic endpoint was changed."),
    FAILED("REPLAY_FAILED", "An internal error or a damaged log entry; see the server log.");

    private final String reason;
    private final String text;

    ReplayFailure(String reason, String text) {
        this.reason = reason;
        this.text = text;
    }

    /** Returns the value used in the management API. */
    public String reason() {
        return reason;
    }

    /** Returns a one-sentence description. */
    public String text() {
        return text;
    }
}
