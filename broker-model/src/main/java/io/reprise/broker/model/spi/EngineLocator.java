package io.reprise.broker.model.spi;

/** The start-up bean. It hands out the broker as a plain object, so that no EJB is called per message. */
public interface EngineLocator {
    String JNDI_NAME = "java:global/broker-ear/broker-ejb/Lifecycle!io.reprise.broker.model.spi.EngineLocator";

    /** Returns the broker, which may still be starting. Any thread may call this. */
    BrokerSpi engine();
}
