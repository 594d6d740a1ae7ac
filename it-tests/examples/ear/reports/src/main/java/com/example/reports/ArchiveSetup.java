package com.example.reports;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.EJB;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import java.util.List;

/** Creates the queue {@code archive}, and fills it from the replay log once. */
@Singleton
@Startup
public class ArchiveSetup {
    private static final Caller CALLER = Caller.application("default");

    @EJB(lookup = Routing.JNDI_NAME)
    private Routing routing;

    @EJB(lookup = Replay.JNDI_NAME)
    private Replay replay;

    @PostConstruct
    void start() {
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE);
        List<TopicFilter> topics = List.of(TopicFilter.of("samples/>"));
        routing.endpoints(CALLER).createEndpointIfAbsent(EndpointKind.QUEUE, "archive", settings, topics);

        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());
        replay.startOnce(CALLER, EndpointKind.QUEUE, "archive", "archive-1", all);
    }
}
