package io.reprise.broker.ra.inbound;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The setters for property names used by other adapters and older servers. Values are kept as text, so that {@link
 * ActivationParser} validates all of them with consistent messages. Used only by the container's deployment thread.
 */
public abstract class OtherNames {
    private final Map<String, String> given = new LinkedHashMap<>();

    /** Returns the values that were set, keyed by the names that were used. */
    Map<String, String> given() {
        return given;
    }

    final void give(String name, String value) {
        given.put(name, value);
    }

    public void setClientID(String value) {
        give("clientID", value);
    }

    public void setMaxSessions(String value) {
        give("maxSessions", value);
    }

    public void setEndpointPoolMaxSize(String value) {
        give("endpointPoolMaxSize", value);
    }

    public void setReconnectAttempts(String value) {
        give("reconnectAttempts", value);
    }

    public void setReconnectInterval(String value) {
        give("reconnectInterval", value);
    }

    public void setUserName(String value) {
        give("userName", value);
    }

    public void setUseJNDI(String value) {
        give("useJNDI", value);
    }

    public void setProviderAdapterJNDI(String value) {
        give("providerAdapterJNDI", value);
    }

    public void setMinSession(String value) {
        give("minSession", value);
    }

    public void setKeepAlive(String value) {
        give("keepAlive", value);
    }

    public void setMaxMessages(String value) {
        give("maxMessages", value);
    }

    public void setSessionTransacted(String value) {
        give("sessionTransacted", value);
    }

    public void setUseDLQ(String value) {
        give("useDLQ", value);
    }

    public void setDLQMaxResent(String value) {
        give("dLQMaxResent", value);
    }

    public void setDLQJNDIName(String value) {
        give("dLQJNDIName", value);
    }

    public void setDLQHandler(String value) {
        give("dLQHandler", value);
    }

    public void setDLQUser(String value) {
        give("dLQUser", value);
    }

    public void setDLQPassword(String value) {
        give("dLQPassword", value);
    }

    public void setDLQClientID(String value) {
        give("dLQClientID", value);
    }

    public void setConnectorClassName(String value) {
        give("connectorClassName", value);
    }

    public void setConnectionParameters(String value) {
        give("connectionParameters", value);
    }

    public void setForceClearOnShutdown(String value) {
        give("forceClearOnShutdown", value);
    }

    public void setRedeliverUnspecified(String value) {
        give("redeliverUnspecified", value);
    }

    public void setJndiParams(String value) {
        give("jndiParams", value);
    }

    public void setRebalanceConnections(String value) {
        give("rebalanceConnections", value);
    }
}
