package io.reprise.broker.engine.redelivery;

import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.vpn.Redelivery;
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

/** The Redelivery singleton. It suspends the caller's transaction, and needs no lock: one thread per VPN makes all durable changes. */
@Singleton(name = "Redelivery")
@Startup
@DependsOn("Lifecycle")
@Local({Redelivery.class, RedeliverySpi.class})
// A bean with two views gets only interface-qualified JNDI names. Applications look up the unqualified one.
@EJB(name = Redelivery.JNDI_NAME, beanName = "Redelivery", beanInterface = Redelivery.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
@SuppressWarnings("NullAway.Init") // injected by the container
public class RedeliveryBean extends RedeliveryService {
    @EJB
    private EngineLocator lifecycle;

    @Resource
    private SessionContext context;

    @PostConstruct
    void started() {
        start(lifecycle, context.getBusinessObject(RedeliverySpi.class));
    }

    @AroundInvoke
    Object route(InvocationContext call) throws Exception {
        if (context.getInvokedBusinessInterface() == Redelivery.class) {
            awaitOpening(call.getParameters());
        }
        return invokeAtOwner(call.getMethod(), call.getParameters(), call::proceed);
    }

    @PreDestroy
    void destroyed() {
        stop();
    }
}
