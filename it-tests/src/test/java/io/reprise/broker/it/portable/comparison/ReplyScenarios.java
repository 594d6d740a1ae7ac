package io.reprise.broker.it.portable.comparison;

import io.reprise.broker.engine.deliver.order.SelectorScan.Action;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueRequestor;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.util.List;

/** Request and reply, also with a requester that leaves. */
final class ReplyScenarios extends Scenarios {
    @Override
    void run() {
        observe("QueueRequestor", () -> {
            try (QueueConnection connection = ((QueueConnectionFactory) factory).createQueueConnection()) {
                QueueSession session = connection.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
                connection.start();
                return new QueueRequestor(session, requests)
                        .request(session.createTextMessage("m"))
                        .getBody(String.class);
            }
        });
        for (String kind : List.of("queue", "topic")) {
            for (String step : List.of("send", "commit")) {
                String name = "temporary " + kind + " deleted before the " + step;
                observe(name + ", local transaction", () -> {
                    Requester requester = request(kind, step);
                    try (JMSContext responder = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
                        return List.of(respond(responder, requester), attempt(responder::commit), drain(work));
                    }
                });
                observe(name + ", JTA", () -> {
                    Requester requester = request(kind, step);
                    transaction.begin();
                    try (JMSContext responder = pooled.createContext()) {
                        return List.of(respond(responder, requester), attempt(transaction::commit), drain(work));
                    }
                });
            }
        }
        observe("delete a temporary queue that has a consumer", () -> {
            TemporaryQueue queue = context.createTemporaryQueue();
            context.createConsumer(queue);
            return attempt(queue::delete);
        });
    }

    private record Requester(Message request, Action afterSend) {}

    private Requester request(String kind, String deletedBefore) throws Exception {
        boolean queue = kind.equals("queue");
        Destination replyTo = queue ? context.createTemporaryQueue() : context.createTemporaryTopic();
        Action delete = queue ? ((TemporaryQueue) replyTo)::delete : ((TemporaryTopic) replyTo)::delete;
        Message request = sendWith(message -> message.setJMSReplyTo(replyTo));
        if (deletedBefore.equals("commit")) {
            return new Requester(request, delete);
        }
        delete.run();
        return new Requester(request, () -> {});
    }

    private String respond(JMSContext responder, Requester requester) throws Exception {
        String outcome = attempt(() -> ResponderBean.reply(responder, requester.request()));
        // Artemis does not wait for a transacted send, so the deletion could overtake it. This call follows it on the
        // same session, and waits.
        responder.createBrowser(work).close();
        requester.afterSend().run();
        responder.createProducer().send(work, "work");
        return outcome;
    }
}
