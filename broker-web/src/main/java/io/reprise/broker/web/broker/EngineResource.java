package io.reprise.broker.web.broker;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.ReplaySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.vpn.Replay;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.NoSuchEJBException;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.util.Collection;

/** The base of the JAX-RS resources that call the engine's singletons. */
@SuppressWarnings("NullAway.Init") // injected by the container
public class EngineResource {
    @EJB(lookup = RoutingSpi.JNDI_NAME)
    protected RoutingSpi routing;

    @EJB(lookup = ReplaySpi.JNDI_NAME)
    protected Replay replay;

    @EJB(lookup = RedeliverySpi.JNDI_NAME)
    protected RedeliverySpi redelivery;

    @EJB(lookup = EngineLocator.JNDI_NAME)
    private EngineLocator lifecycle;

    /** Returns the broker, for operations that belong to none of the three singletons. */
    protected final BrokerSpi broker() {
        return lifecycle.engine();
    }

    /** Makes the container inject the EJB fields of resources that the application constructed itself. */
    public static void inject(Collection<Object> resources) {
        BeanManager beans = CDI.current().getBeanManager();
        InjectionTarget<EngineResource> target = beans.getInjectionTargetFactory(
                        beans.createAnnotatedType(EngineResource.class))
                .createInjectionTarget(null);
        for (Object each : resources) {
            if (each instanceof EngineResource resource) {
                target.inject(resource, beans.createCreationalContext(null));
            }
        }
    }

    /** Whether the container refused a call because a singleton has stopped or failed to start. */
    public static boolean isUnavailable(Throwable failure) {
        return failure instanceof NoSuchEJBException || (failure instanceof EJBException && failure.getCause() == null);
    }
}
