package io.reprise.broker.model.replay;

/** Why a replay failed [spec 2.4]. The ordinals are stored. */
public enum ReplayFailure {
    /** None did. */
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

    /** As the management API tells it. */
    public String reason() {
        return reason;
    }

    /** One sentence for people. */
    public String text() {
        return text;
    }
}
