package io.reprise.broker.model.spi.management;

import java.util.Locale;

/** The events that are logged and counted. Their names never change. The source of {@code docs/reference/events.md}. */
public enum EventCode {
    MESSAGE_DEAD_LETTERED("Messages were moved to a dead message queue. Logged once per commit."),
    MESSAGE_RETRIED("Dead messages were returned to their source endpoints. Logged once per commit."),
    REDELIVERY_LIMIT_LOWERED(
            "A message was dead-lettered because its delivery limit had been lowered below its count."),
    REPLAY_LOG_OVER_QUOTA("Messages were rejected because the replay log was full."),
    REPLAY_LOG_TRIMMED("The replay log was trimmed, after at least a minute without trimming."),
    REPLAY_STARTED("A replay started, and the endpoint's backlog was set aside."),
    REPLAY_COMPLETED("All replayed messages were acknowledged or otherwise removed from the endpoint."),
    REPLAY_FAILED("A replay failed or was cancelled, and the unacknowledged backlog was restored."),
    ACTIVATION_PAUSED("An activation paused, after failures or by an administrator."),
    ACTIVATION_RESUMED("A paused activation resumed."),
    BRANCH_RESOLVED("An administrator committed or rolled back an XA branch that was in doubt."),
    REPLAY_MESSAGES_SKIPPED("A replay skipped erased messages, or those of a damaged log entry.");

    private final String text;

    EventCode(String text) {
        this.text = text;
    }

    /** Returns the event's name in log lines and metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String text() {
        return text;
    }
}
