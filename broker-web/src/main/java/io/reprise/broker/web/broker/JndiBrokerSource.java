package io.reprise.broker.web.broker;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.EngineLocator;
import jakarta.ejb.EJBException;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * Looks up the broker through the engine's start-up bean, without caching it. Before the engine has started, while it
 * stops and after a failed start, requests get status 503, and the next request repeats the lookup [WILDFLY.md 16].
 */
public final class JndiBrokerSource implements BrokerSource {
    @Override
    @SuppressWarnings("BanJNDI") // a constant name in the server's local JNDI tree
    public BrokerSpi broker() {
        try {
            EngineLocator locator = InitialContext.doLookup(EngineLocator.JNDI_NAME);
            return locator.engine();
        } catch (NamingException | EJBException absent) {
            throw new BrokerException(
                    ErrorCode.VPN_DOWN, "the broker is not running in this server; see the server log", absent);
        }
    }
}
