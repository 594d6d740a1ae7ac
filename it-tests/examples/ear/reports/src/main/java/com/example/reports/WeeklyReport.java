package com.example.reports;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.Routing;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Counts last week's samples by their test. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class WeeklyReport {
    private static final Caller CALLER = Caller.application("default");

    @EJB(lookup = Routing.JNDI_NAME)
    private Routing routing;

    @EJB(lookup = Replay.JNDI_NAME)
    private Replay replay;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private ConnectionFactory broker;

    public Map<String, Integer> countByTest() throws JMSException {
        String queue = "report-" + UUID.randomUUID();
        EndpointSettings settings = EndpointSettings.clientCreated(EndpointKind.QUEUE);
        List<TopicFilter> topics = List.of(TopicFilter.of("samples/>"));
        routing.endpoints(CALLER).createEndpoint(EndpointKind.QUEUE, queue, settings, topics);
        try {
            replay.start(CALLER, EndpointKind.QUEUE, queue, ReplayRequest.from(aWeekAgo()));
            // The replay keeps the subscriptions with which it started. New messages are not wanted.
            routing.setSubscriptions(CALLER, queue, Set.of());
            return count(queue);
        } finally {
            routing.endpoints(CALLER).deleteEndpoint(EndpointKind.QUEUE, queue);
        }
    }

    /** A replay cannot start before the log was created. */
    private ReplayStart aWeekAgo() {
        Instant time = Instant.now().minus(Duration.ofDays(7));
        boolean isLogOlder = replay.logs(Caller.management("default"))
                .replayLogView()
                .filter(log -> log.createdMillis() <= time.toEpochMilli())
                .isPresent();
        return isLogOlder ? new ReplayStart.FromTime(time) : new ReplayStart.Beginning();
    }

    private Map<String, Integer> count(String queue) throws JMSException {
        Map<String, Integer> counts = new TreeMap<>();
        try (JMSContext jms = broker.createContext();
                JMSConsumer consumer = jms.createConsumer(jms.createQueue(queue))) {
            while (true) {
                Message sample = consumer.receive(200);
                if (sample != null && sample.propertyExists("JMS_Reprise_Replay")) {
                    counts.merge(sample.getBody(String.class).split(",")[1], 1, Integer::sum);
                } else if (isComplete(queue)) {
                    return counts;
                }
            }
        }
    }

    private boolean isComplete(String queue) {
        ReplayStatus status = replay.status(CALLER, EndpointKind.QUEUE, queue);
        if (status.state() == ReplayState.FAILED) {
            throw new EJBException("The replay has failed: " + status.lastFailure());
        }
        return status.state() == ReplayState.COMPLETE;
    }
}
