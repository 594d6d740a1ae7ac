package com.example.reports;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Creates the queue {@code archive}, and fills it from the replay log once. */
@Singleton
@Startup
public class ArchiveSetup {
    private static final Caller CALLER = Caller.application("default");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    @EJB(lookup = Routing.JNDI_NAME)
    private Routing routing;

    @EJB(lookup = Replay.JNDI_NAME)
    private Replay replay;

    @PostConstruct
    void start() {
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());
        whenBrokerIsReady(() -> {
            createQueue();
            replay.startOnce(CALLER, EndpointKind.QUEUE, "archive", "archive-1", all);
        });
    }

    private void createQueue() {
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE);
        List<TopicFilter> topics = List.of(TopicFilter.of("samples/>"));
        try {
            routing.endpoints(CALLER).createEndpoint(EndpointKind.QUEUE, "archive", settings, topics);
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.ALREADY_EXISTS) {
                throw e;
            }
        }
    }

    /** Repeats the calls once a second while the broker is still starting. */
    private static void whenBrokerIsReady(Runnable calls) {
        Instant deadline = Instant.now().plus(START_TIMEOUT);
        while (true) {
            try {
                calls.run();
                return;
            } catch (BrokerException e) {
                if (!e.code().retryable() || Instant.now().isAfter(deadline)) {
                    throw e;
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }
}
