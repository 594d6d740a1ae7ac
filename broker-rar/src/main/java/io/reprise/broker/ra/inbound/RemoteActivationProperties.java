package io.reprise.broker.ra.inbound;

/**
 * The setters for properties that only Artemis's adapter reads. WildFly drops a property without a setter, and a {@code
 * RemoteActivation} must pass these on.
 */
public abstract class RemoteActivationProperties extends LegacyActivationProperties {
    public void setHA(String value) {
        putProperty("hA", value);
    }

    public void setSingleConnection(String value) {
        putProperty("singleConnection", value);
    }

    public void setUseLocalTx(String value) {
        putProperty("useLocalTx", value);
    }

    public void setQueuePrefix(String value) {
        putProperty("queuePrefix", value);
    }

    public void setTopicPrefix(String value) {
        putProperty("topicPrefix", value);
    }

    public void setEnable1xPrefixes(String value) {
        putProperty("enable1xPrefixes", value);
    }

    public void setEnableSharedClientID(String value) {
        putProperty("enableSharedClientID", value);
    }

    public void setDiscoveryAddress(String value) {
        putProperty("discoveryAddress", value);
    }

    public void setDiscoveryPort(String value) {
        putProperty("discoveryPort", value);
    }

    public void setDiscoveryLocalBindAddress(String value) {
        putProperty("discoveryLocalBindAddress", value);
    }

    public void setDiscoveryRefreshTimeout(String value) {
        putProperty("discoveryRefreshTimeout", value);
    }

    public void setDiscoveryInitialWaitTimeout(String value) {
        putProperty("discoveryInitialWaitTimeout", value);
    }

    public void setJgroupsFile(String value) {
        putProperty("jgroupsFile", value);
    }

    public void setJgroupsChannelName(String value) {
        putProperty("jgroupsChannelName", value);
    }

    public void setConnectionLoadBalancingPolicyClassName(String value) {
        putProperty("connectionLoadBalancingPolicyClassName", value);
    }

    public void setProtocolManagerFactoryStr(String value) {
        putProperty("protocolManagerFactoryStr", value);
    }

    public void setClientFailureCheckPeriod(String value) {
        putProperty("clientFailureCheckPeriod", value);
    }

    public void setConnectionTTL(String value) {
        putProperty("connectionTTL", value);
    }

    public void setCallTimeout(String value) {
        putProperty("callTimeout", value);
    }

    public void setCallFailoverTimeout(String value) {
        putProperty("callFailoverTimeout", value);
    }

    public void setInitialConnectAttempts(String value) {
        putProperty("initialConnectAttempts", value);
    }

    public void setFailoverOnInitialConnection(String value) {
        putProperty("failoverOnInitialConnection", value);
    }

    public void setRetryInterval(String value) {
        putProperty("retryInterval", value);
    }

    public void setRetryIntervalMultiplier(String value) {
        putProperty("retryIntervalMultiplier", value);
    }

    public void setMaxRetryInterval(String value) {
        putProperty("maxRetryInterval", value);
    }

    public void setConsumerWindowSize(String value) {
        putProperty("consumerWindowSize", value);
    }

    public void setConfirmationWindowSize(String value) {
        putProperty("confirmationWindowSize", value);
    }

    public void setDupsOKBatchSize(String value) {
        putProperty("dupsOKBatchSize", value);
    }

    public void setTransactionBatchSize(String value) {
        putProperty("transactionBatchSize", value);
    }

    public void setBlockOnAcknowledge(String value) {
        putProperty("blockOnAcknowledge", value);
    }

    public void setPreAcknowledge(String value) {
        putProperty("preAcknowledge", value);
    }

    public void setCacheLargeMessagesClient(String value) {
        putProperty("cacheLargeMessagesClient", value);
    }

    public void setCacheDestinations(String value) {
        putProperty("cacheDestinations", value);
    }

    public void setUseGlobalPools(String value) {
        putProperty("useGlobalPools", value);
    }

    public void setThreadPoolMaxSize(String value) {
        putProperty("threadPoolMaxSize", value);
    }

    public void setScheduledThreadPoolMaxSize(String value) {
        putProperty("scheduledThreadPoolMaxSize", value);
    }
}
