package io.reprise.broker.ra.inbound;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The setters for property names used by other adapters and older servers. Values are kept as text, so that {@code
 * ActivationParser} validates all of them with consistent messages. Used only by the container's deployment thread.
 */
public abstract class LegacyActivationProperties {
    private final Map<String, String> rawValues = new LinkedHashMap<>();

    /** Returns the values that were set, keyed by the names that were used. */
    Map<String, String> rawValues() {
        return rawValues;
    }

    final void putProperty(String name, String value) {
        rawValues.put(name, value);
    }

    public void setClientID(String value) {
        putProperty("clientID", value);
    }

    public void setMaxSessions(String value) {
        putProperty("maxSessions", value);
    }

    public void setEndpointPoolMaxSize(String value) {
        putProperty("endpointPoolMaxSize", value);
    }

    public void setReconnectAttempts(String value) {
        putProperty("reconnectAttempts", value);
    }

    public void setReconnectInterval(String value) {
        putProperty("reconnectInterval", value);
    }

    public void setUserName(String value) {
        putProperty("userName", value);
    }

    public void setUseJNDI(String value) {
        putProperty("useJNDI", value);
    }

    public void setProviderAdapterJNDI(String value) {
        putProperty("providerAdapterJNDI", value);
    }

    public void setMinSession(String value) {
        putProperty("minSession", value);
    }

    public void setKeepAlive(String value) {
        putProperty("keepAlive", value);
    }

    public void setMaxMessages(String value) {
        putProperty("maxMessages", value);
    }

    public void setSessionTransacted(String value) {
        putProperty("sessionTransacted", value);
    }

    public void setUseDLQ(String value) {
        putProperty("useDLQ", value);
    }

    public void setDLQMaxResent(String value) {
        putProperty("dLQMaxResent", value);
    }

    public void setDLQJNDIName(String value) {
        putProperty("dLQJNDIName", value);
    }

    public void setDLQHandler(String value) {
        putProperty("dLQHandler", value);
    }

    public void setDLQUser(String value) {
        putProperty("dLQUser", value);
    }

    public void setDLQPassword(String value) {
        putProperty("dLQPassword", value);
    }

    public void setDLQClientID(String value) {
        putProperty("dLQClientID", value);
    }

    public void setConnectorClassName(String value) {
        putProperty("connectorClassName", value);
    }

    public void setConnectionParameters(String value) {
        putProperty("connectionParameters", value);
    }

    public void setForceClearOnShutdown(String value) {
        putProperty("forceClearOnShutdown", value);
    }

    public void setRedeliverUnspecified(String value) {
        putProperty("redeliverUnspecified", value);
    }

    public void setJndiParams(String value) {
        putProperty("jndiParams", value);
    }

    public void setRebalanceConnections(String value) {
        putProperty("rebalanceConnections", value);
    }
}
