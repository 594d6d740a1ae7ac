package io.reprise.broker.it.singleton;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import java.util.List;

/** Calls the singletons while its application starts, without a loop. */
@Singleton
@Startup
public class QueueSetup {
    static final String QUEUE = "set-up";

    @EJB(lookup = Routing.JNDI_NAME)
    private Routing routing;

    @EJB(lookup = Replay.JNDI_NAME)
    private Replay replay;

    @PostConstruct
    void start() {
        Caller caller = Caller.application("default");
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE);
        routing.endpoints(caller).createEndpointIfAbsent(EndpointKind.QUEUE, QUEUE, settings, List.of());
        replay.status(caller, EndpointKind.QUEUE, QUEUE);
        Message message =
                Message.to(TopicName.of(TopicName.QUEUE_PREFIX + QUEUE)).build();
        routing.connect(caller).commit(WorkUnit.publishing(message)).orThrow();
    }
}
