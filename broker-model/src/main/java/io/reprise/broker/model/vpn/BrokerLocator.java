package io.reprise.broker.model.vpn;

/**
 * A view of the start-up bean that hands out the broker.
 *
 * @deprecated inject the {@link Routing}, {@link Replay} and {@link Redelivery} singletons
 */
@Deprecated
public interface BrokerLocator {
    String JNDI_NAME = "java:global/broker-ear/broker-ejb/Lifecycle!io.reprise.broker.model.vpn.BrokerLocator";

    /** Returns the broker, which may still be starting. Any thread may call this. */
    Broker broker();
}
