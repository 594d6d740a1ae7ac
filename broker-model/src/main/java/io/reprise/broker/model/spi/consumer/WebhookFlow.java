package io.reprise.broker.model.spi.consumer;

/** A flow at the VPN's owner, whose consumer can report that it is a webhook. Thread-safe. */
public interface WebhookFlow {
    /** Sets the reason why the webhook cannot post messages, for the endpoint's condition; empty if it can. */
    void reportOutage(String reason);
}
