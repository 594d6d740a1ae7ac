package io.reprise.broker.it.portable.comparison;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The server's pooled factory, and those that the application defines. */
final class FactoryScenarios extends Scenarios {
    /** Returns the factories by the names that the observations use. */
    static Map<String, ConnectionFactory> factories() {
        Map<String, ConnectionFactory> factories = new LinkedHashMap<>();
        factories.put("pooled factory", lookUp("java:/JmsXA"));
        factories.put("own factory", lookUp("java:app/comparison/own"));
        factories.put("factory in web.xml", lookUp("java:app/comparison/described"));
        return factories;
    }

    @Override
    void run() {
        observe("own topic factory, topic handles", () -> topicHandles(lookUp("java:app/comparison/topics")));
        factories().forEach((name, each) -> {
            String kind = name + ", ";
            observe(kind + "three commits", () -> threeCommits(each));
            observe(kind + "queue handles", () -> queueHandles((QueueConnectionFactory) each));
            observe(kind + "topic handles", () -> topicHandles((TopicConnectionFactory) each));
            observe(kind + "reply address of a producer", () -> {
                try (JMSContext own = each.createContext()) {
                    return replies.equals(
                            own.createProducer().setJMSReplyTo(replies).getJMSReplyTo());
                }
            });
        });
    }

    private Object threeCommits(ConnectionFactory source) throws Exception {
        try (JMSContext own = source.createContext()) {
            for (String text : List.of("a", "b", "c")) {
                transaction.begin();
                try {
                    own.createProducer().send(work, text);
                } finally {
                    transaction.commit();
                }
            }
        }
        return drain(work);
    }

    private Object queueHandles(QueueConnectionFactory source) throws Exception {
        try (QueueConnection connection = source.createQueueConnection()) {
            QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            QueueReceiver receiver = session.createReceiver(work);
            boolean same = work.equals(receiver.getQueue());
            receiver.close();
            return List.of(
                    same,
                    work.equals(session.createSender(work).getQueue()),
                    work.toString()
                            .equals(session.createBrowser(work).getQueue().toString()),
                    outcome(receiver::getQueue));
        }
    }

    private Object topicHandles(TopicConnectionFactory source) throws Exception {
        try (TopicConnection connection = source.createTopicConnection()) {
            TopicSession session = connection.createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
            TopicSubscriber subscriber = session.createSubscriber(news);
            boolean same = news.equals(subscriber.getTopic());
            subscriber.close();
            return List.of(same, news.equals(session.createPublisher(news).getTopic()), outcome(subscriber::getTopic));
        }
    }
}
