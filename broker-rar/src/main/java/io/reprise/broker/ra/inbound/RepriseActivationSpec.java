package io.reprise.broker.ra.inbound;

import io.reprise.broker.ra.inbound.settings.ActivationParser;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.live.ResumePosition;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ResourceAdapter;
import org.jspecify.annotations.Nullable;

/**
 * A bean's activation configuration, as set by the container [JCA 2.1 §13.4.2]. {@code ActivationProperty} describes
 * each property. It keeps identity equality, by which activations are distinguished [WILDFLY.md 10]. Used only by the
 * container's deployment thread.
 */
public class RepriseActivationSpec extends RemoteActivationProperties implements ActivationSpec {
    private final ResumePosition livePosition = new ResumePosition();
    private @Nullable ResourceAdapter resourceAdapter;

    /** Never throws, because that would abort WildFly's boot. The activation validates instead; see {@code InvalidActivation}. */
    @Override
    public void validate() throws InvalidPropertyException {}

    /** Parses the properties. The exception names each one that is invalid, conflicting or unsupported. */
    public ActivationSettings settings() throws InvalidPropertyException {
        return ActivationParser.parse(rawValues());
    }

    /** Where a topic bean without a queue resumes. Kept here because the container reuses this object on a restart [WILDFLY.md 11]. */
    ResumePosition livePosition() {
        return livePosition;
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
        putProperty("destination", value);
    }

    public void setDestinationLookup(String value) {
        putProperty("destinationLookup", value);
    }

    public void setDestinationType(String value) {
        putProperty("destinationType", value);
    }

    public void setMessageSelector(String value) {
        putProperty("messageSelector", value);
    }

    public void setAcknowledgeMode(String value) {
        putProperty("acknowledgeMode", value);
    }

    public void setSubscriptionDurability(String value) {
        putProperty("subscriptionDurability", value);
    }

    public void setSubscriptionName(String value) {
        putProperty("subscriptionName", value);
    }

    public void setClientId(String value) {
        putProperty("clientId", value);
    }

    public void setConnectionFactoryLookup(String value) {
        putProperty("connectionFactoryLookup", value);
    }

    public void setMaxSession(String value) {
        putProperty("maxSession", value);
    }

    public void setConsumerMaxRate(String value) {
        putProperty("consumerMaxRate", value);
    }

    public void setSetupAttempts(String value) {
        putProperty("setupAttempts", value);
    }

    public void setSetupInterval(String value) {
        putProperty("setupInterval", value);
    }

    public void setUser(String value) {
        putProperty("user", value);
    }

    public void setPassword(String value) {
        putProperty("password", value);
    }

    public void setVpn(String value) {
        putProperty("vpn", value);
    }

    public void setPrefetch(String value) {
        putProperty("prefetch", value);
    }

    public void setSubscriptions(String value) {
        putProperty("subscriptions", value);
    }

    public void setAccessType(String value) {
        putProperty("accessType", value);
    }

    public void setAutoCreate(String value) {
        putProperty("autoCreate", value);
    }

    public void setMaxMessagesPerTransaction(String value) {
        putProperty("maxMessagesPerTransaction", value);
    }

    public void setMaxUnconfirmedMessages(String value) {
        putProperty("maxUnconfirmedMessages", value);
    }

    public void setTransactionTimeout(String value) {
        putProperty("transactionTimeout", value);
    }

    public void setSharedDataSource(String value) {
        putProperty("sharedDataSource", value);
    }

    public void setSharedDataSourceRequired(String value) {
        putProperty("sharedDataSourceRequired", value);
    }

    public void setSharedDatasourceRequired(String value) {
        putProperty("sharedDatasourceRequired", value);
    }

    public void setSharedDatasource(String value) {
        putProperty("sharedDatasource", value);
    }

    public void setStopTimeout(String value) {
        putProperty("stopTimeout", value);
    }

    public void setDeserializationDenyList(String value) {
        putProperty("deserializationDenyList", value);
    }

    public void setDeserializationBlackList(String value) {
        putProperty("deserializationBlackList", value);
    }

    public void setDeserializationWhiteList(String value) {
        putProperty("deserializationWhiteList", value);
    }

    public void setDeserializationAllowList(String value) {
        putProperty("deserializationAllowList", value);
    }

    public void setMaxRedelivery(String value) {
        putProperty("maxRedelivery", value);
    }

    public void setRedeliveryDelayEnabled(String value) {
        putProperty("redeliveryDelayEnabled", value);
    }

    public void setRedeliveryDelayInitialInterval(String value) {
        putProperty("redeliveryDelayInitialInterval", value);
    }

    public void setRedeliveryDelayMaxInterval(String value) {
        putProperty("redeliveryDelayMaxInterval", value);
    }

    public void setRedeliveryDelayMultiplier(String value) {
        putProperty("redeliveryDelayMultiplier", value);
    }

    public void setMaxSequentialDeliveryFailures(String value) {
        putProperty("maxSequentialDeliveryFailures", value);
    }

    public void setFailurePauseInterval(String value) {
        putProperty("failurePauseInterval", value);
    }

    public void setOutageExceptions(String value) {
        putProperty("outageExceptions", value);
    }

    public void setRejectExceptions(String value) {
        putProperty("rejectExceptions", value);
    }

    public void setShareSubscriptions(String value) {
        putProperty("shareSubscriptions", value);
    }

    public void setTopicDelivery(String value) {
        putProperty("topicDelivery", value);
    }

    public void setSnapshot(String value) {
        putProperty("snapshot", value);
    }

    public void setHistory(String value) {
        putProperty("history", value);
    }

    public void setConflate(String value) {
        putProperty("conflate", value);
    }

    public void setMirror(String value) {
        putProperty("mirror", value);
    }

    public void setNotifyLive(String value) {
        putProperty("notifyLive", value);
    }

    public void setReplayFrom(String value) {
        putProperty("replayFrom", value);
    }

    public void setReplayId(String value) {
        putProperty("replayId", value);
    }

    public void setReplayKeepBacklog(String value) {
        putProperty("replayKeepBacklog", value);
    }

    public void setReplayAcceptGap(String value) {
        putProperty("replayAcceptGap", value);
    }

    public void setPartitionCount(String value) {
        putProperty("partitionCount", value);
    }
}
