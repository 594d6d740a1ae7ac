package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.AssertionChain.Match;
import io.reprise.broker.it.junit.AssertionChain.Step;
import io.reprise.broker.it.junit.AssertionChain.Subject;
import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.MessageFilter.Field;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.it.junit.driver.ObservedMessage.Arrival;
import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.delivery.DeathReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Assertions on the committed messages of the current test. The {@code with…} methods and {@link #on} narrow the messages, and the
 * others wait until one of those meets them. A failure shows the messages' histories and the conditions of their endpoints. Immutable.
 *
 * <p>A chain of assertions must hold for one and the same message: each considers only the messages that meet those before it.
 *
 * <p>An assertion on a number returns as soon as that number is seen. To rule out later messages, call {@link
 * TestBroker#assertNothingLeft()} first.
 */
public final class MessageAssert {
    private static final IntPredicate SOME = count -> count > 0;
    private static final int MAX_OBJECTS = 5;

    private final BrokerDriver driver;
    private final MessageFilter filter;
    private final Duration timeout;
    private final AssertionChain chain;

    MessageAssert(BrokerDriver driver, MessageFilter filter, Duration timeout, AssertionChain chain) {
        this.driver = driver;
        this.filter = filter;
        this.timeout = timeout;
        this.chain = chain;
    }

    /** Selects a body by its text; see {@link #bodies()}. */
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
        return new MessageAssert(driver, filter, newTimeout, chain);
    }

    private MessageAssert narrow(Field field, String name, Object value) {
        return new MessageAssert(driver, filter.and(field, name, value), timeout, chain);
    }

    /** Waits for a publication to a topic that matches the filter. The topic needs no subscriber. */
    public MessageAssert wasPublishedTo(String topicFilter) {
        return await(publication(topicFilter, "to be published", false), SOME);
    }

    /** A count of 0 applies to all selected messages. Within a chain about another topic's message, it could never fail. */
    public MessageAssert wasPublishedTo(String topicFilter, int times) {
        Step step = publication(topicFilter, "to be published " + times(times), true);
        if (times == 0) {
            new MessageAssert(driver, filter, timeout, AssertionChain.EMPTY).await(step, SOME.negate());
            return this;
        }
        return await(step, count -> count == times);
    }

    /** Waits until a message is on an endpoint, whether it is ready, delayed or in flight. */
    public MessageAssert isQueued() {
        return awaitOutcome("to be queued", Arrival::queued);
    }

    /** Waits until a consumer has acknowledged a message. */
    public MessageAssert wasConsumed() {
        return awaitOutcome("to be consumed", Arrival::consumed);
    }

    /** Waits for this number of acknowledgements among all the selected messages. */
    public MessageAssert wasConsumed(int times) {
        return await(
                new Step(Subject.OUTCOME, filter, "to be consumed " + times(times), Arrival::consumed, true),
                count -> count == times);
    }

    /**
     * Waits until this number of deliveries of a message have ended on one endpoint, including a successful one. Next to an outcome such
     * as {@link #wasConsumed()}, that is the endpoint of the outcome. Otherwise a dead message queue counts only if {@link #on} names it.
     */
    public MessageAssert wasAttempted(int times) {
        boolean endpointIsChosen =
                chain.hasOutcome() || filter.endpoints().findAny().isPresent();
        Predicate<Arrival> condition =
                arrival -> arrival.attempts() == times && (endpointIsChosen || !arrival.deadLetter());
        return await(new Step(Subject.ATTEMPTS, filter, "to be attempted " + times(times), condition, false), SOME);
    }

    /** Waits until a message has moved to a dead message queue for this reason. */
    public MessageAssert wasDeadLettered(DeathReason reason) {
        return awaitOutcome("to be dead-lettered for " + reason.text(), arrival -> arrival.reason() == reason);
    }

    /** Waits until a message is dead-lettered, and its bean's last exception or one of that exception's causes has exactly this class. */
    public MessageAssert wasDeadLettered(Class<? extends Throwable> cause) {
        return awaitOutcome(
                "to be dead-lettered because of " + cause.getName(),
                arrival -> arrival.exceptionClasses().contains(cause.getName()));
    }

    /**
     * Returns the bodies of the selected messages in the order of their publication, without waiting. Assertions do not narrow them. Bytes are
     * read as UTF-8. A map becomes <code>{patient=Anna}</code>, a stream {@code [Anna, 5]}, and an object {@code Result[patient=Anna]}.
     *
     * @throws IllegalStateException if a body cannot be read, such as an object whose class the test lacks
     */
    public List<String> bodies() {
        return selectedBodies().map(Body::text).toList();
    }

    /**
     * As {@link #bodies()}, but returns each body as it was sent: a {@code String}, {@code byte[]}, {@code Map}, {@code List} or object.
     *
     * @throws IllegalStateException also if a selected message has another type of body, or none
     */
    public <T> List<T> bodies(Class<T> type) {
        return selectedBodies().map(body -> cast(body, type)).toList();
    }

    private static <T> T cast(Body body, Class<T> type) {
        Object value = body.value();
        if (!type.isInstance(value)) {
            throw new IllegalStateException("The body " + body.describe() + " is not a " + type.getTypeName()
                    + ". Select only the messages of that type");
        }
        return type.cast(value);
    }

    private Stream<Body> selectedBodies() {
        return driver.bodies(filter).stream().filter(filter::selects);
    }

    /** The broker's report cannot show objects. */
    private String describeObjects(MessageFilter selection) {
        return driver.find(selection.anywhere().and(Field.BODY_PART, "", "")).stream()
                .map(ObservedMessage::uncheckedBody)
                .filter(body -> body != null && body.form() == Body.Form.SERIALIZED)
                .limit(MAX_OBJECTS)
                .map(body -> "\nObject " + body.describe())
                .collect(Collectors.joining());
    }

    private MessageAssert awaitOutcome(String expectation, Predicate<Arrival> condition) {
        return await(new Step(Subject.OUTCOME, filter, expectation, condition, false), SOME);
    }

    private Step publication(String topicFilter, String expectation, boolean counts) {
        return new Step(
                Subject.PUBLICATION, filter.and(Field.TOPIC, "", topicFilter), expectation, arrival -> true, counts);
    }

    private MessageAssert await(Step step, IntPredicate count) {
        List<Match> matches = new ArrayList<>();
        boolean passed = Polling.until(timeout, () -> {
            matches.clear();
            matches.addAll(chain.matches(driver, step));
            return count.test(matches.size());
        });
        if (!passed) {
            throw new AssertionError("Expected " + step.filter() + " " + chain.describe(step) + " within "
                    + timeout.toMillis() + " ms.\n" + adviseOnChain(step, count) + driver.explain(step.filter())
                    + describeObjects(step.filter()));
        }
        return new MessageAssert(driver, filter, timeout, chain.then(step, matches));
    }

    private String adviseOnChain(Step failed, IntPredicate count) {
        boolean passesAlone = !chain.passed().isEmpty()
                && count.test(AssertionChain.EMPTY.matches(driver, failed).size());
        return passesAlone
                ? "The last assertion passes by itself, but a chain must hold for one message. If you mean another message,"
                        + " such as one that a bean sends on, begin a new assertThatMessage().\n"
                : "";
    }

    private static String times(int count) {
        return count == 1 ? "once" : count + " times";
    }
}
