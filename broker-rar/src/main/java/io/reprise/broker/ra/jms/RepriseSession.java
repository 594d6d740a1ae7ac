package io.reprise.broker.ra.jms;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.ra.artemis.ArtemisNames;
import io.reprise.broker.ra.jms.message.InboundMessages;
import io.reprise.broker.ra.jms.options.DestinationOptions;
import io.reprise.broker.ra.jms.session.StartGate;
import jakarta.jms.Destination;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSubscriber;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsMessageConsumer;
import org.apache.qpid.jms.message.JmsMessageTransformation;
import org.apache.qpid.jms.meta.JmsConsumerId;
import org.apache.qpid.jms.meta.JmsSessionId;
import org.jspecify.annotations.Nullable;

/** A session that uses this broker's destinations, consumers and browsers, and enforces its {@link Domain}. */
class RepriseSession extends SendingSession {
    private final InVmProvider provider;
    private final DeclaredQueues declaredQueues;
    private final StartGate gate;
    private final Domain domain;
    private final TemporaryDestinations temporaries;

    RepriseSession(
            RepriseConnection connection,
            JmsSessionId id,
            int acknowledgeMode,
            Domain domain,
            TemporaryDestinations temporaries)
            throws JMSException {
        super(connection, id, acknowledgeMode);
        this.provider = connection.provider();
        this.declaredQueues = provider.binding().declaredQueues();
        this.gate = connection.gate();
        this.domain = domain;
        this.temporaries = temporaries;
    }

    StartGate gate() {
        return gate;
    }

    JmsConsumerId nextConsumerId() {
        return getNextConsumerId();
    }

    void startDelivery() throws JMSException {
        start();
    }

    boolean isClosing() {
        return isClosed() || ((RepriseConnection) getConnection()).isClosing();
    }

    boolean isDelivering() {
        return isStarted();
    }

    @Override
    public Queue createQueue(String name) throws JMSException {
        checkClosed();
        domain.requireQueues();
        return new RepriseQueue(requireName("queue", name));
    }

    @Override
    public TemporaryQueue createTemporaryQueue() throws JMSException {
        checkClosed();
        domain.requireQueues();
        return temporaries.createQueue(provider.binding());
    }

    @Override
    public Topic createTopic(String name) throws JMSException {
        checkClosed();
        domain.requireTopics();
        return new RepriseTopic(ArtemisNames.topic(requireName("topic", name)));
    }

    @Override
    public TemporaryTopic createTemporaryTopic() throws JMSException {
        checkClosed();
        domain.requireTopics();
        return temporaries.createTopic(provider.binding());
    }

    @Override
    public SenderAndPublisher createProducer(@Nullable Destination destination) throws JMSException {

        checkClosed();
        return new SenderAndPublisher(
                getNextProducerId(), this, destination, destination == null ? null : resolve(destination, true));
    }

    @Override
    public QueueSender createSender(@Nullable Queue queue) throws JMSException {
        domain.requireQueues();
        return createProducer(queue);
    }

    @Override
    public TopicPublisher createPublisher(@Nullable Topic topic) throws JMSException {
        domain.requireTopics();
        return createProducer(topic);
    }

    @Override
    public QueueBrowser createBrowser(Queue queue, @Nullable String selector) throws JMSException {
        domain.requireQueues();
        RepriseQueue resolvedQueue = new RepriseQueue(resolve(queue, false).getAddress());
        String normalizedSelector = selector == null || selector.isBlank() ? null : selector.strip();
        browse(resolvedQueue, normalizedSelector);
        return new RepriseBrowser(this, queue, resolvedQueue, normalizedSelector);
    }

    /** Starts browsing. Fails if the queue is missing or has options, or if the selector is invalid. */
    Browse browse(RepriseQueue queue, @Nullable String selector) throws JMSException {
        try {
            DestinationOptions.requireNone(queue, ErrorCode.REPLAY_BROWSER, "browsing");
            return provider.binding().browse(queue.getQueueName(), selector == null ? "" : selector);
        } catch (BrokerException e) {
            throw JmsErrors.of(e);
        }
    }

    Message toJmsMessage(StoredMessage stored) {
        return InboundMessages.of(stored, provider.messageContext());
    }

    @Override
    public RepriseConsumer createConsumer(Destination destination, @Nullable String selector, boolean noLocal)
            throws JMSException {

        return new RepriseConsumer(this, resolveForConsumer(destination), null, selector, noLocal);
    }

    @Override
    public QueueReceiver createReceiver(Queue queue) throws JMSException {
        return createReceiver(queue, null);
    }

    @Override
    public QueueReceiver createReceiver(Queue queue, @Nullable String selector) throws JMSException {
        domain.requireQueues();
        return createConsumer(queue, selector, false);
    }

    @Override
    public TopicSubscriber createSubscriber(Topic topic, @Nullable String selector, boolean noLocal)
            throws JMSException {
        domain.requireTopics();
        return createConsumer(topic, selector, noLocal);
    }

    @Override
    public MessageConsumer createSharedConsumer(Topic topic, String name, @Nullable String selector)
            throws JMSException {
        return new RepriseConsumer.Shared(this, resolveForSubscription(topic, name), name, selector);
    }

    @Override
    public MessageConsumer createSharedDurableConsumer(Topic topic, String name, @Nullable String selector)
            throws JMSException {
        return new RepriseConsumer.SharedDurable(this, resolveForSubscription(topic, name), name, selector);
    }

    @Override
    public TopicSubscriber createDurableSubscriber(Topic topic, String name, @Nullable String selector, boolean noLocal)
            throws JMSException {
        RepriseConsumer.Source source = resolveForSubscription(topic, name);
        checkClientIDWasSetExplicitly();
        return new RepriseConsumer.Durable(this, source, name, selector, noLocal);
    }

    @Override
    public void unsubscribe(String name) throws JMSException {
        checkClosed();
        domain.requireTopics();
        super.unsubscribe(requireName("subscription", name));
    }

    @Override
    protected void add(JmsMessageConsumer consumer) {
        super.add(consumer);
        temporaries.countConsumers(consumer.getDestination(), 1);
    }

    /** The library may remove a consumer twice. */
    @Override
    protected void remove(JmsMessageConsumer consumer) {
        if (lookup(consumer.getConsumerId()) != null) {
            super.remove(consumer);
            temporaries.countConsumers(consumer.getDestination(), -1);
        }
    }

    @Override
    JmsDestination resolve(Destination destination, boolean sending) throws JMSException {
        checkClosed();
        checkDestination(destination);
        JmsDestination resolved = JmsMessageTransformation.transformDestination(getConnection(), destination);
        requireName("destination", resolved.getAddress());
        return declaredQueues.resolveOrCreate(Destinations.canonical(resolved), sending);
    }

    private RepriseConsumer.Source resolveForSubscription(Topic topic, String subscriptionName) throws JMSException {
        domain.requireTopics();
        RepriseConsumer.Source source = resolveForConsumer(topic);
        requireName("subscription", subscriptionName);
        return source;
    }

    private RepriseConsumer.Source resolveForConsumer(Destination destination) throws JMSException {
        JmsDestination resolved = resolve(destination, false);
        temporaries.requireOwn(resolved);
        return new RepriseConsumer.Source(destination, resolved);
    }

    private static String requireName(String kind, @Nullable String name) throws InvalidDestinationException {
        if (name == null) {
            throw new InvalidDestinationException(
                    "The name of a " + kind + " must not be null", ErrorCode.INVALID_PARAMETER.slug());
        }
        return name;
    }
}
