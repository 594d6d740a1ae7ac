package io.reprise.broker.engine.selector;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.selector.Equality;
import io.reprise.broker.model.selector.Expression;
import io.reprise.broker.model.selector.SelectorParser;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A compiled message selector [JMS 3.1 §3.8]: which messages a consumer wants. Immutable and thread-safe; compiled once, by who
 * binds.
 *
 * <p>A message is wanted only if the selector is true for it: false and unknown are both no, and so is what has no value, such as
 * the product of a text.
 */
public final class Selector {
    private final String text;
    private final Expression expression;

    private Selector(String text, Expression expression) {
        this.text = text;
        this.expression = expression;
    }

    /**
     * Compiles it.
     *
     * @throws BrokerException {@code INVALID_SELECTOR} with the text, the place and the reason
     */
    public static Selector compile(String text) {
        try {
            return new Selector(text, SelectorParser.parse(text));
        } catch (BrokerException e) {
            throw new BrokerException(e.code(), "selector \"" + text + "\": " + e.getMessage(), e);
        }
    }

    /**
     * Whether it wants the message.
     *
     * @param deliveryCount which attempt the next would be, from 1
     */
    public boolean matches(Message message, int deliveryCount) {
        return matches(message, deliveryCount, null);
    }

    /**
     * Whether it wants the message, which may be a dead one.
     *
     * @param deliveryCount which attempt the next would be, from 1
     * @param death what it tells of its death; null if it is on no dead message queue
     */
    public boolean matches(Message message, int deliveryCount, @Nullable DeadLetter death) {
        try {
            return Boolean.TRUE.equals(expression.evaluate(new MessageFields(message, deliveryCount, death)));
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /** Returns ids of which every match has one as its correlation id or message id; empty if the selector requires none. */
    public Set<String> requiredIds() {
        return expression.requiredValues(Set.of("JMSCorrelationID", "JMSMessageID"));
    }

    List<Set<Equality>> requirements() {
        return expression.requirements();
    }

    public String text() {
        return text;
    }

    @Override
    public String toString() {
        return text;
    }
}
