package io.reprise.broker.engine.selector;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.selector.Equality;
import io.reprise.broker.model.selector.Expression;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.ArrivedMessage;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A compiled message selector [JMS 3.1 §3.8]. It is compiled once, when a consumer binds. Immutable and thread-safe.
 *
 * <p>A message matches only if the selector evaluates to true. False, unknown and invalid operations, such as
 * multiplying a string, do not match.
 */
public final class Selector {

    /** Leaves room for the reason in an AMQP error, which must fit into the smallest frame. */
    private static final int QUOTED_CHARACTERS = 80;

    private final String text;
    private final Expression expression;

    private Selector(String text, Expression expression) {
        this.text = text;
        this.expression = expression;
    }

    /** Compiles a selector, or throws {@code INVALID_SELECTOR} with the text, position and reason. */
    public static Selector compile(String text) {
        try {
            return new Selector(text, SelectorParser.parse(text));
        } catch (BrokerException e) {
            throw new BrokerException(
                    e.code(), "selector \"" + ErrorText.truncate(text, QUOTED_CHARACTERS) + "\": " + e.getMessage(), e);
        }
    }

    /** Returns whether a message matches. {@code deliveryCount} numbers the next attempt, starting at 1. */
    public boolean matches(ArrivedMessage message, int deliveryCount) {
        return matches(message, deliveryCount, null);
    }

    /** Like {@link #matches(ArrivedMessage, int)}; {@code deadLetter} is null unless the message is one. */
    public boolean matches(ArrivedMessage message, int deliveryCount, @Nullable DeadLetter deadLetter) {
        return matches(new MessageFields(message, deliveryCount, deadLetter));
    }

    /** Returns whether a message matches for a subscriber without an endpoint, where a direct message stays direct. */
    public boolean matchesLive(ArrivedMessage message) {
        MessageFields fields = new MessageFields(message, 1, null);
        return matches(name -> name.equals(MessageFields.DELIVERY_MODE)
                ? message.message().deliveryMode().name()
                : fields.value(name));
    }

    /** Returns a warning if only the types of its properties keep a message from matching; otherwise an empty text. */
    public String nearMiss(long msgId, ArrivedMessage message, int deliveryCount, @Nullable DeadLetter deadLetter) {
        String mismatch = new TypeMismatch(this, new MessageFields(message, deliveryCount, deadLetter)).describe();
        return mismatch.isEmpty()
                ? ""
                : "Message " + msgId + " would match, but " + mismatch
                        + ". In a selector, only strings are in single quotes.";
    }

    boolean matches(Expression.Fields fields) {
        try {
            return Boolean.TRUE.equals(expression.evaluate(fields));
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /**
     * Returns a set of ids such that every matching message has one of them as its correlation id or message id. It is
     * empty if the selector requires none.
     */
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
