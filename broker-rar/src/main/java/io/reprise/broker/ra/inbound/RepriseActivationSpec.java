package io.reprise.broker.ra.inbound;

import io.reprise.broker.ra.live.LivePlace;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import org.jspecify.annotations.Nullable;

/**
 * A bean's activation configuration, as set by the container [JCA 2.1 §13.4.2]. {@link ActivationProperty} describes
 * each property. It keeps identity equality, by which activations are distinguished [WILDFLY.md 10]. Used only by the
 * container's deployment thread.
 */
public class RepriseActivationSpec extends OtherNames implements ActivationSpec {
    private final LivePlace place = new LivePlace();
    private @Nullable ResourceAdapter resourceAdapter;

    /** Never throws, because that would abort WildFly's boot. The activation validates instead; see {@link InvalidActivation}. */
    @Override
    public void validate() throws InvalidPropertyException {}

    /**
     * Parses and validates the properties.
     *
     * @throws InvalidPropertyException naming every property that is invalid, conflicts with another, or is not
     *     supported
     */
    public ActivationSettings settings() throws InvalidPropertyException {
        return ActivationParser.parse(given());
    }

    /**
     * Returns a live subscriber's position. It is kept here because the container reuses this object when delivery is
     * stopped and restarted [WILDFLY.md 11].
     */
    LivePlace place() {
        return place;
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return resourceAdapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter adapter) {
        resourceAdapter = adapter;
    }

    public void setDestination(String value) {
        give("destination", value);
    }

    public void setDestinationLookup(String value) {
        give("destinationLookup", value);
    }

    public void setDestinationType(String value) {
        give("destinationType", value);
    }

    public void setMessageSelector(String value) {
        give("messageSelector", value);
    }

    public void setAcknowledgeMode(String value) {
        give("acknowledgeMode", value);
    }

    public void setSubscriptionDurability(String value) {
        give("subscriptionDurability", value);
    }

    public void setSubscriptionName(String value) {
        give("subscriptionName", value);
    }

    public void setClientId(String value) {
        give("clientId", value);
    }

    public void setConnectionFactoryLookup(String value) {
        give("connectionFactoryLookup", value);
    }

    public void setMaxSession(String value) {
        give("maxSession", value);
    }

    public void setSetupAttempts(String value) {
        give("setupAttempts", value);
    }

    public void setSetupInterval(String value) {
        give("setupInterval", value);
    }

    public void setUser(String value) {
        give("user", value);
    }

    public void setPassword(String value) {
        give("password", value);
    }

    public void setVpn(String value) {
        give("vpn", value);
    }

    public void setPrefetch(String value) {
        give("prefetch", value);
    }

    public void setSubscriptions(String value) {
        give("subscriptions", value);
    }

    public void setAccessType(String value) {
        give("accessType", value);
    }

    public void setAutoCreate(String value) {
        give("autoCreate", value);
    }

    public void setMaxMessagesPerTransaction(String value) {
        give("maxMessagesPerTransaction", value);
    }

    public void setTransactionTimeout(String value) {
        give("transactionTimeout", value);
    }

    public void setStopTimeout(String value) {
        give("stopTimeout", value);
    }

    public void setDeserializationAllowList(String value) {
        give("deserializationAllowList", value);
    }

    public void setMaxRedelivery(String value) {
        give("maxRedelivery", value);
    }

    public void setRedeliveryDelayEnabled(String value) {
        give("redeliveryDelayEnabled", value);
    }

    public void setRedeliveryDelayInitialInterval(String value) {
        give("redeliveryDelayInitialInterval", value);
    }

    public void setRedeliveryDelayMaxInterval(String value) {
        give("redeliveryDelayMaxInterval", value);
    }

    public void setRedeliveryDelayMultiplier(String value) {
        give("redeliveryDelayMultiplier", value);
    }

    public void setMaxSequentialDeliveryFailures(String value) {
        give("maxSequentialDeliveryFailures", value);
    }

    public void setFailurePauseInterval(String value) {
        give("failurePauseInterval", value);
    }

    public void setShareSubscriptions(String value) {
        give("shareSubscriptions", value);
    }

    public void setTopicDelivery(String value) {
        give("topicDelivery", value);
    }

    public void setSnapshot(String value) {
        give("snapshot", value);
    }

    public void setHistory(String value) {
        give("history", value);
    }

    public void setConflate(String value) {
        give("conflate", value);
    }

    public void setReplayFrom(String value) {
        give("replayFrom", value);
    }

    public void setReplayId(String value) {
        give("replayId", value);
    }

    public void setPartitionCount(String value) {
        give("partitionCount", value);
    }
}
