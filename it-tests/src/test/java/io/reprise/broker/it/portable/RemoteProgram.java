package io.reprise.broker.it.portable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.it.portable.app.Commands;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.jms.XASession;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * An ordinary remote client of WildFly, which prints what it observes. Arguments: URL, user, password, {@link #TOPIC_ONLY},
 * {@link #COMMANDS} or {@code all}, and the factory's JNDI name.
 */
@SuppressWarnings("BanJNDI")
public final class RemoteProgram {
    public static final String TOPIC_ONLY = "topic";
    static final String COMMANDS = "commands";
    static final String QUEUE = "remoteQueue";
    static final String TOPIC = "remoteTopic";
    static final String RESULT = "result ";
    private static final long WAIT_MILLIS = 20_000;

    private final Context names;
    private final ConnectionFactory factory;
    private final String user;
    private final String password;
    private final List<Connection> connections = new ArrayList<>();

    private interface Call {
        void run() throws JMSException;
    }

    private record TestXid(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {}

    private RemoteProgram(String url, String user, String password, String factoryName) throws NamingException {
        this.user = user;
        this.password = password;
        Properties environment = new Properties();
        environment.setProperty(
                Context.INITIAL_CONTEXT_FACTORY, "org.wildfly.naming.client.WildFlyInitialContextFactory");
        environment.setProperty(Context.PROVIDER_URL, url);
        environment.setProperty(Context.SECURITY_PRINCIPAL, user);
        environment.setProperty(Context.SECURITY_CREDENTIALS, password);
        names = new InitialContext(environment);
        factory = (ConnectionFactory) names.lookup(factoryName);
    }

    /** Exits explicitly, because the client's threads would keep the process alive. */
    public static void main(String[] arguments) {
        try {
            RemoteProgram program = new RemoteProgram(arguments[0], arguments[1], arguments[2], arguments[4]);
            if (arguments[3].equals(TOPIC_ONLY)) {
                program.print(
                        "topics",
                        () -> program.topics(
                                program.session(Session.AUTO_ACKNOWLEDGE).createTopic(TOPIC)));
            } else if (arguments[3].equals(COMMANDS)) {
                program.print(COMMANDS, program::commands);
            } else {
                program.runAll();
            }
            System.exit(0);
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void runAll() throws Exception {
        Queue queue = (Queue) names.lookup("jms/" + QUEUE);
        Topic topic = (Topic) names.lookup("jms/" + TOPIC);
        print("bodies", () -> bodies(queue));
        print("headers", () -> headers(queue, topic));
        print("selector and browser", () -> browser(queue));
        print("client acknowledge", () -> clientAcknowledge(queue));
        print("transacted", () -> transacted(queue));
        print("listener", () -> listener(queue));
        print("priority and delay", () -> priority(queue));
        print("large", () -> large(queue));
        print("temporary", () -> temporary(queue));
        print("topics", () -> topics(topic));
        print("durable", () -> durable(topic));
        print("shared", () -> shared(topic));
        print("xa", () -> xa(queue));
        print("refusals", () -> refusals(queue));
    }

    private Object[] commands() throws JMSException, NamingException {
        Queue replies = (Queue) names.lookup("jms/commandReplies");
        Topic events = (Topic) names.lookup("jms/commandEvents");
        return new Commands(session(Session.AUTO_ACKNOWLEDGE), replies, events)
                .converse((Queue) names.lookup("jms/commands"))
                .toArray();
    }

    private void print(String name, Callable<Object[]> scenario) throws Exception {
        System.out.println(RESULT + name + ": " + Arrays.deepToString(scenario.call()));
        for (Connection connection : connections) {
            connection.close();
        }
        connections.clear();
    }

    private Connection connection() throws JMSException {
        connections.add(factory.createConnection(user, password));
        return connections.get(connections.size() - 1);
    }

    private Session session(int mode) throws JMSException {
        Connection connection = connection();
        connection.start();
        return connection.createSession(mode);
    }

    private static void send(Session session, Destination destination, String... texts) throws JMSException {
        for (String text : texts) {
            Message message = session.createTextMessage(text);
            message.setStringProperty("text", text);
            session.createProducer(destination).send(message);
        }
    }

    /** Returns the text and the delivery count. */
    private static String attempt(Message message) throws JMSException {
        return message == null ? "null" : message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount");
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        return attempt(consumer.receive(WAIT_MILLIS));
    }

    private static String failure(Call call) {
        try {
            call.run();
            return "none";
        } catch (JMSException e) {
            return e.getClass().getSimpleName();
        }
    }

    private Object[] bodies(Queue queue) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        BytesMessage bytes = session.createBytesMessage();
        bytes.writeBytes(new byte[] {1, 2});
        MapMessage map = session.createMapMessage();
        map.setInt("a", 3);
        StreamMessage stream = session.createStreamMessage();
        stream.writeLong(4);
        stream.writeChar('c');
        for (Message message : List.of(
                session.createTextMessage("text"),
                session.createTextMessage(),
                bytes,
                map,
                stream,
                session.createObjectMessage(5),
                session.createMessage())) {
            session.createProducer(queue).send(message);
        }
        MessageConsumer consumer = session.createConsumer(queue);
        List<Object> bodies = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            Message message = consumer.receive(WAIT_MILLIS);
            if (message instanceof StreamMessage items) {
                bodies.addAll(List.of(items.readLong(), items.readChar()));
            } else if (message instanceof ObjectMessage object) {
                bodies.add(object.getObject());
            } else if (message instanceof BytesMessage) {
                bodies.add(message.getBody(byte[].class));
            } else if (message instanceof MapMessage) {
                bodies.add(message.getBody(Map.class));
            } else {
                bodies.add(message instanceof TextMessage text ? text.getText() : null);
            }
        }
        return bodies.toArray();
    }

    private Object[] headers(Queue queue, Topic topic) throws JMSException {
        Session session = session(Session.DUPS_OK_ACKNOWLEDGE);
        Message sent = session.createMessage();
        sent.setJMSCorrelationID("order-17");
        sent.setJMSType("order");
        sent.setJMSReplyTo(topic);
        sent.setStringProperty("JMSXGroupID", "g");
        sent.setIntProperty("JMSXGroupSeq", 2);
        sent.setBooleanProperty("own", true);
        session.createProducer(queue).send(sent, DeliveryMode.NON_PERSISTENT, 7, 600_000);
        Message got = session.createConsumer(queue, "JMSPriority = 7 AND JMSDeliveryMode = 'NON_PERSISTENT'")
                .receive(WAIT_MILLIS);
        Enumeration<?> properties = got.getPropertyNames();
        return new Object[] {
            got.getJMSMessageID().equals(sent.getJMSMessageID()),
            got.getJMSTimestamp() == sent.getJMSTimestamp(),
            got.getJMSExpiration() == sent.getJMSExpiration(),
            got.getJMSDestination().equals(queue)
                    && ((Queue) got.getJMSDestination()).getQueueName().equals(queue.getQueueName()),
            got.getJMSReplyTo().equals(topic)
                    && ((Topic) got.getJMSReplyTo()).getTopicName().equals(topic.getTopicName()),
            got.getJMSCorrelationID(),
            got.getJMSType(),
            got.getJMSPriority(),
            got.getJMSDeliveryMode(),
            got.getStringProperty("JMSXGroupID"),
            got.getIntProperty("JMSXGroupSeq"),
            Collections.list(properties).stream()
                    .filter(name -> !name.toString().startsWith("JMS"))
                    .count()
        };
    }

    private Object[] browser(Queue queue) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        send(session, session.createQueue(QUEUE), "a", "b");
        return new Object[] {
            browse(session.createBrowser(queue)),
            browse(session.createBrowser(queue, "text = 'b'")),
            next(session.createConsumer(queue, "text = 'b'")),
            next(session.createConsumer(queue))
        };
    }

    private static List<String> browse(QueueBrowser browser) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
            texts.add(((TextMessage) all.nextElement()).getText());
        }
        return texts;
    }

    private Object[] clientAcknowledge(Queue queue) throws JMSException {
        Session session = session(Session.CLIENT_ACKNOWLEDGE);
        send(session, queue, "a");
        MessageConsumer consumer = session.createConsumer(queue);
        String first = next(consumer);
        session.recover();
        String again = next(consumer);
        send(session, queue, "b");
        Message last = consumer.receive(WAIT_MILLIS);
        last.acknowledge();
        session.close();
        return new Object[] {
            first,
            again,
            attempt(last),
            attempt(session(Session.AUTO_ACKNOWLEDGE).createConsumer(queue).receiveNoWait())
        };
    }

    private Object[] transacted(Queue queue) throws JMSException {
        Session session = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        send(session, queue, "dropped");
        session.rollback();
        send(session, queue, "a", "b");
        List<String> seen = new ArrayList<>(List.of(attempt(consumer.receiveNoWait())));
        session.commit();
        for (int i = 0; i < 2; i++) {
            seen.add(next(consumer));
            session.rollback();
            seen.add(next(consumer));
            session.commit();
        }
        seen.add(attempt(consumer.receiveNoWait()));
        return seen.toArray();
    }

    private Object[] listener(Queue queue) throws Exception {
        send(session(Session.AUTO_ACKNOWLEDGE), queue, "a", "b");
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        session(Session.AUTO_ACKNOWLEDGE).createConsumer(queue).setMessageListener(message -> {
            try {
                seen.add(attempt(message));
                if (attempt(message).equals("a1")) {
                    throw new IllegalStateException("The first attempt fails");
                }
            } catch (JMSException e) {
                throw new IllegalStateException(e);
            }
        });
        List<String> attempts = new ArrayList<>();
        while (attempts.size() < 3) {
            attempts.add(seen.poll(WAIT_MILLIS, TimeUnit.MILLISECONDS));
        }
        return attempts.toArray();
    }

    private Object[] priority(Queue queue) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageProducer producer = session.createProducer(queue);
        producer.send(session.createTextMessage("low"), DeliveryMode.PERSISTENT, 1, 0);
        producer.send(session.createTextMessage("high"), DeliveryMode.PERSISTENT, 9, 0);
        MessageConsumer consumer = session.createConsumer(queue);
        List<String> ordered = List.of(next(consumer), next(consumer));
        producer.setDeliveryDelay(200);
        Message delayed = session.createMessage();
        producer.send(delayed);
        long due = consumer.receive(WAIT_MILLIS).getJMSDeliveryTime();
        return new Object[] {
            ordered.get(0), ordered.get(1), due == delayed.getJMSDeliveryTime() && due <= System.currentTimeMillis()
        };
    }

    private Object[] large(Queue queue) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        byte[] bytes = new byte[12_000_000];
        new Random(1).nextBytes(bytes);
        BytesMessage streamed = session.createBytesMessage();
        streamed.setObjectProperty("JMS_AMQ_InputStream", new ByteArrayInputStream(bytes));
        String text = "é".repeat(400_000);
        session.createProducer(queue).send(streamed);
        session.createProducer(queue).send(session.createTextMessage(text));
        MessageConsumer consumer = session.createConsumer(queue);
        ByteArrayOutputStream saved = new ByteArrayOutputStream();
        consumer.receive(WAIT_MILLIS).setObjectProperty("JMS_AMQ_SaveStream", saved);
        return new Object[] {
            Arrays.equals(saved.toByteArray(), bytes), next(consumer).equals(text + 1)
        };
    }

    private Object[] temporary(Queue queue) throws JMSException {
        Session requester = session(Session.AUTO_ACKNOWLEDGE);
        Session responder = session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer requests = responder.createConsumer(queue);
        TemporaryQueue replies = requester.createTemporaryQueue();
        List<String> seen = new ArrayList<>();
        for (Destination replyTo : List.of(replies, requester.createTemporaryTopic())) {
            try (MessageConsumer consumer = requester.createConsumer(replyTo)) {
                Message request = requester.createMessage();
                request.setJMSReplyTo(replyTo);
                requester.createProducer(queue).send(request);
                Destination received = requests.receive(WAIT_MILLIS).getJMSReplyTo();
                send(responder, received, received instanceof TemporaryQueue ? "queue" : "topic");
                seen.add(consumer.receive(WAIT_MILLIS).getBody(String.class));
            }
        }
        seen.add(failure(() -> responder.createConsumer(replies)));
        replies.delete();
        seen.add(failure(() -> requester.createProducer(replies)));
        return seen.toArray();
    }

    private Object[] topics(Topic topic) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(topic, "text <> 'other'", true);
        send(session, topic, "own");
        send(session(Session.AUTO_ACKNOWLEDGE), topic, "other", "wanted");
        return new Object[] {consumer.receive(WAIT_MILLIS).getBody(String.class)};
    }

    private Object[] durable(Topic topic) throws JMSException {
        Connection connection = connection();
        connection.setClientID("remote.1");
        connection.start();
        Session session = connection.createSession();
        session.createDurableConsumer(topic, "all", "JMSPriority > 0", true).close();
        send(session, topic, "own");
        send(session(Session.AUTO_ACKNOWLEDGE), topic, "kept");
        MessageConsumer consumer = session.createDurableConsumer(topic, "all", "JMSPriority > 0", true);
        List<String> seen = new ArrayList<>(List.of(
                next(consumer),
                failure(() -> session.unsubscribe("all")),
                failure(() -> connection().setClientID("remote.1"))));
        consumer.close();
        session.unsubscribe("all");
        seen.add(failure(() -> session.unsubscribe("all")));
        return seen.toArray();
    }

    private Object[] shared(Topic topic) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        List<MessageConsumer> plain =
                List.of(session.createSharedConsumer(topic, "plain"), session.createSharedConsumer(topic, "plain"));
        List<MessageConsumer> durable = List.of(
                session.createSharedDurableConsumer(topic, "kept"), session.createSharedDurableConsumer(topic, "kept"));
        send(session, topic, "a", "b");
        boolean refused = !failure(() -> session.createSharedConsumer(topic, "plain", "text = 'x'"))
                .equals("none");
        Object[] seen = {receiveTwo(plain), receiveTwo(durable), refused ? "JMSException" : "none"};
        for (MessageConsumer consumer : durable) {
            consumer.close();
        }
        session.unsubscribe("kept");
        return seen;
    }

    private static Set<String> receiveTwo(List<MessageConsumer> consumers) throws JMSException {
        Set<String> texts = new TreeSet<>();
        for (int turn = 0; texts.size() < 2 && turn < WAIT_MILLIS / 10; turn++) {
            Message message = consumers.get(turn % 2).receive(10);
            if (message != null) {
                texts.add(message.getBody(String.class));
            }
        }
        return texts;
    }

    private Object[] xa(Queue queue) throws Exception {
        send(session(Session.AUTO_ACKNOWLEDGE), queue, "a");
        Xid xid = new TestXid(1, UUID.randomUUID().toString().getBytes(UTF_8), new byte[] {1});
        List<Object> seen = new ArrayList<>();
        try (XAConnection connection = ((XAConnectionFactory) factory).createXAConnection(user, password)) {
            connection.start();
            XASession session = connection.createXASession();
            MessageConsumer consumer = session.createConsumer(queue);
            for (boolean commit : List.of(false, true)) {
                session.getXAResource().start(xid, XAResource.TMNOFLAGS);
                seen.add(next(consumer));
                send(session, queue, "b");
                session.getXAResource().end(xid, XAResource.TMSUCCESS);
                session.getXAResource().prepare(xid);
                if (!commit) {
                    session.getXAResource().rollback(xid);
                }
            }
        }
        try (XAJMSContext recovery = ((XAConnectionFactory) factory).createXAContext(user, password)) {
            XAResource resource = recovery.getXAResource();
            seen.add(Stream.of(resource.recover(XAResource.TMSTARTRSCAN))
                    .filter(found -> found.getFormatId() == 1)
                    .count());
            resource.commit(xid, false);
        }
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(queue);
        seen.addAll(List.of(next(consumer), attempt(consumer.receiveNoWait())));
        return seen.toArray();
    }

    private Object[] refusals(Queue queue) throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        return new Object[] {
            failure(() -> factory.createConnection("nobody", "wrong")),
            failure(() -> session.createConsumer(session.createTopic("closed"))),
            failure(() -> session.createSharedDurableConsumer(session.createTopic("open"), "forbidden")),
            failure(() -> session.createConsumer(queue, "a >")),
            failure(() -> session.createQueue("missing"))
        };
    }
}
