package io.reprise.broker.engine.replay;

import io.reprise.broker.model.spi.EngineLocator;
import io.reprise.broker.model.spi.ReplaySpi;
import io.reprise.broker.model.vpn.Replay;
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

/** The Replay singleton. It suspends the caller's transaction, and needs no lock: one thread per VPN makes all durable changes. */
@Singleton(name = "Replay")
@Startup
@DependsOn("Lifecycle")
@Local({Replay.class, ReplaySpi.class})
// A bean with two views gets only interface-qualified JNDI names. Applications look up the unqualified one.
@EJB(name = Replay.JNDI_NAME, beanName = "Replay", beanInterface = Replay.class)
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
@SuppressWarnings("NullAway.Init") // injected by the container
public class ReplayBean extends ReplayService {
    @EJB
    private EngineLocator lifecycle;

    @Resource
    private SessionContext context;

    @PostConstruct
    void started() {
        start(lifecycle, context.getBusinessObject(ReplaySpi.class));
    }

    @AroundInvoke
    Object route(InvocationContext call) throws Exception {
        if (context.getInvokedBusinessInterface() == Replay.class) {
            awaitOpening(call.getParameters());
        }
        return invokeAtOwner(call.getMethod(), call.getParameters(), call::proceed);
    }

    @PreDestroy
    void destroyed() {
        stop();
    }
}
