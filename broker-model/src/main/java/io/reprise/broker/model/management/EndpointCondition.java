package io.reprise.broker.model.management;

import java.util.Locale;

/** What is wrong with an endpoint. If several conditions hold, the first one applies. See docs/monitoring.md. */
public enum EndpointCondition {
    /** The database cannot be used. */
    UNAVAILABLE(Severity.CRITICAL),
    /** Sends to the endpoint fail, mostly because it or its VPN is full. */
    REFUSING_SENDS(Severity.CRITICAL),
    /** The target of the endpoint's webhook cannot be reached, or fails every message. */
    WEBHOOK_DOWN(Severity.CRITICAL),
    /** A bean that works one transaction at a time waits until its database has finished a commit. */
    COMMIT_UNFINISHED(Severity.CRITICAL),
    /** A bean has paused after failures, and gets only probes. */
    CONSUMER_PAUSED(Severity.CRITICAL),
    /** A consumer has had a message for a long time, without taking or settling any. */
    STUCK(Severity.CRITICAL),
    /** One message keeps failing, and others wait behind it. */
    BLOCKED(Severity.CRITICAL),
    /** Several messages have failed in a row, or one keeps failing without holding up others. */
    CONSUMER_FAILING(Severity.CRITICAL),
    /** Published messages are dropped, and their senders are not told. */
    DISCARDING(Severity.WARNING),
    /** More than 90 % of the quota is used, or 80 % on a dead message queue. */
    NEARLY_FULL(Severity.WARNING),
    /** Dead letters wait on this dead message queue, or messages are held on the endpoint. */
    DEAD_LETTERS(Severity.WARNING),
    /** Ingress or egress is disabled, or delivery is paused for a restore point. */
    DISABLED(Severity.INFO),
    /** New messages are staged until a drain has moved the older ones from Artemis. */
    AWAITING_DRAIN(Severity.WARNING),
    /** Messages wait, and no consumer is bound. */
    NO_CONSUMER(Severity.WARNING),
    /** Messages wait and consumers are bound, but no active consumer's selector matches any of them. */
    NO_SELECTOR_MATCH(Severity.WARNING),
    /** For a minute, the backlog has grown or nothing has been acknowledged. */
    FALLING_BEHIND(Severity.WARNING),
    /** The queue's beans name their subscriptions, and the queue has another. */
    LEFTOVER_SUBSCRIPTION(Severity.INFO),
    OK(Severity.OK);

    private final Severity severity;

    EndpointCondition(Severity severity) {
        this.severity = severity;
    }

    /** Returns the name in responses and metrics. */
    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public Severity severity() {
        return severity;
    }
}
