package io.reprise.broker.model.endpoint;

/** Whether a publish fails when the endpoint cannot accept the message. Otherwise only this endpoint is skipped. */
public enum RejectToSender implements SempName {
    NEVER("never", "never"),
    /** The publish fails, unless the cause is that the endpoint's ingress is disabled. */
    WHEN_ENABLED("when-queue-enabled", "when-topic-endpoint-enabled"),
    ALWAYS("always", "always");

    private final String queueName;
    private final String topicEndpointName;

    RejectToSender(String queueName, String topicEndpointName) {
        this.queueName = queueName;
        this.topicEndpointName = topicEndpointName;
    }

    @Override
    public String sempName() {
        return queueName;
    }

    @Override
    public String sempName(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? queueName : topicEndpointName;
    }
}
