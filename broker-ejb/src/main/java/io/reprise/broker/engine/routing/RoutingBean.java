package io.reprise.broker.engine.routing;

import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.vpn.Routing;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.EJB;
import jakarta.ejb.Local;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InvocationContext;

/** The Routing singleton. It suspends the caller's transaction, and needs no lock: one thread per VPN makes all durable changes. */
@Singleton(name = "Routing")
@Startup
@DependsOn("Lifecycle")
@Local({Routing.class, RoutingSpi.class})
// A bean with two views gets only interface-qualified JNDI names. Applications look up the unqualified one.
@EJB(name = Routing.JNDI_NAME, beanName = "Routing", beanInterface = Routing.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
@SuppressWarnings("NullAway.Init") // injected by the container
public class RoutingBean extends RoutingService {
    @EJB
    private EngineLocator lifecycle;

    @Resource
    private SessionContext context;

    @PostConstruct
    void started() {
        start(lifecycle, context.getBusinessObject(RoutingSpi.class));
    }

    @AroundInvoke
    Object route(InvocationContext call) throws Exception {
        if (context.getInvokedBusinessInterface() == Routing.class) {
            awaitOpening(call.getParameters());
        }
        return invokeAtOwner(call.getMethod(), call.getParameters(), call::proceed);
    }

    @PreDestroy
    void destroyed() {
        stop();
    }
}
