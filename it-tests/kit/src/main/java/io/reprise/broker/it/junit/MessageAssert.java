package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.MessageFilter.Field;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.it.junit.driver.ObservedMessage.Arrival;
import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.delivery.DeathReason;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Assertions on the committed messages of the current test. The {@code with…} methods and {@link #on} narrow the messages, and the
 * others wait until one of those meets them. A failure shows the messages' histories and the conditions of their endpoints. Immutable.
 *
 * <p>An assertion on a number returns as soon as that number is seen. To rule out later messages, call {@link
 * TestBroker#assertNothingLeft()} first.
 */
public final class MessageAssert {
    private final BrokerDriver driver;
    private final MessageFilter filter;
    private final Duration timeout;

    MessageAssert(BrokerDriver driver, MessageFilter filter, Duration timeout) {
        this.driver = driver;
        this.filter = filter;
        this.timeout = timeout;
    }

    /** Selects a text body, or a bytes body with that text in UTF-8. */
    public MessageAssert withBody(String text) {
        return narrow(Field.BODY, "", text);
    }

    public MessageAssert withBodyContaining(String text) {
        return narrow(Field.BODY_PART, "", text);
    }

    public MessageAssert withCorrelationId(String id) {
        return narrow(Field.CORRELATION_ID, "", id);
    }

    public MessageAssert withProperty(String name, Object value) {
        TestBroker.requireProperty(name, value);
        return narrow(Field.PROPERTY, name, value);
    }

    /** Considers only what happened on this queue or topic endpoint. */
    public MessageAssert on(String endpoint) {
        return narrow(Field.ENDPOINT, "", endpoint);
    }

    /** Replaces the {@linkplain TestBroker#DEFAULT_TIMEOUT default timeout}, which is real time. */
    public MessageAssert within(Duration newTimeout) {
        return new MessageAssert(driver, filter, newTimeout);
    }

    private MessageAssert narrow(Field field, String name, Object value) {
        return new MessageAssert(driver, filter.and(field, name, value), timeout);
    }

    /** Waits for a publication to a topic that matches the filter. The topic needs no subscriber. */
    public MessageAssert wasPublishedTo(String topicFilter) {
        return await(filter.and(Field.TOPIC, "", topicFilter), "to be published", messages -> !messages.isEmpty());
    }

    public MessageAssert wasPublishedTo(String topicFilter, int times) {
        return await(
                filter.and(Field.TOPIC, "", topicFilter),
                "to be published " + times(times),
                messages -> messages.size() == times);
    }

    /** Waits until a message is on an endpoint, whether it is ready, delayed or in flight. */
    public MessageAssert isQueued() {
        return awaitArrival("to be queued", Arrival::queued);
    }

    /** Waits until a consumer has acknowledged a message. */
    public MessageAssert wasConsumed() {
        return awaitArrival("to be consumed", Arrival::consumed);
    }

    /** Waits for this number of acknowledgements among all the selected messages. */
    public MessageAssert wasConsumed(int times) {
        return await(
                filter,
                "to be consumed " + times(times),
                messages -> arrivals(messages).filter(Arrival::consumed).count() == times);
    }

    /** Waits until this number of deliveries of a message have ended on one endpoint, including a successful one. */
    public MessageAssert wasAttempted(int times) {
        return awaitArrival("to be attempted " + times(times), arrival -> arrival.attempts() == times);
    }

    /** Waits until a message has moved to a dead message queue for this reason. */
    public MessageAssert wasDeadLettered(DeathReason reason) {
        return awaitArrival("to be dead-lettered for " + reason.text(), arrival -> arrival.reason() == reason);
    }

    /** Waits until a message is dead-lettered, and its bean's last exception or one of that exception's causes has exactly this class. */
    public MessageAssert wasDeadLettered(Class<? extends Throwable> cause) {
        return awaitArrival(
                "to be dead-lettered because of " + cause.getName(),
                arrival -> arrival.exceptionClasses().contains(cause.getName()));
    }

    /** Returns the bodies of the selected messages in the order of their publication, without waiting. */
    public List<String> bodies() {
        return driver.find(filter).stream().map(ObservedMessage::body).toList();
    }

    private MessageAssert awaitArrival(String expectation, Predicate<Arrival> condition) {
        return await(filter, expectation, messages -> arrivals(messages).anyMatch(condition));
    }

    private MessageAssert await(MessageFilter wanted, String expectation, Predicate<List<ObservedMessage>> condition) {
        if (!Polling.until(timeout, () -> condition.test(driver.find(wanted)))) {
            throw new AssertionError("Expected " + wanted + " " + expectation + " within " + timeout.toMillis()
                    + " ms.\n" + driver.explain(wanted));
        }
        return this;
    }

    private static Stream<Arrival> arrivals(List<ObservedMessage> messages) {
        return messages.stream().flatMap(message -> message.arrivals().stream());
    }

    private static String times(int count) {
        return count == 1 ? "once" : count + " times";
    }
}
