package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.EJBException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The instructions that a test message carries for its bean. The text is a name followed by instructions, for example
 * {@code a throw=1 gate=g}.
 * <ul>
 *   <li>{@code throw=n} and {@code rollback=n} apply to the first n delivery attempts.
 *   <li>{@code gate=g} waits until the test opens gate g.
 *   <li>{@code call=p} calls the test process on port p.
 * </ul>
 */
public final class Orders {
    private final String name;
    private final int count;
    private final boolean redelivered;
    private final Map<String, String> orders;

    private Orders(String name, int count, boolean redelivered, Map<String, String> orders) {
        this.name = name;
        this.count = count;
        this.redelivered = redelivered;
        this.orders = orders;
    }

    /**
     * Parses the instructions and records the delivery as {@code <bean> <name> #<count>}, followed by {@code again} if
     * the message is redelivered.
     */
    public static Orders seenBy(String bean, Message message) {
        try {
            String[] words = ((TextMessage) message).getText().split(" ", -1);
            int count = message.getIntProperty("JMSXDeliveryCount");
            boolean redelivered = message.getJMSRedelivered();
            Seen.add(bean + " " + words[0] + " #" + count + (redelivered ? " again" : ""));
            Map<String, String> orders = Arrays.stream(words)
                    .skip(1)
                    .map(word -> word.split("=", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
            return new Orders(words[0], count, redelivered, orders);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    public String name() {
        return name;
    }

    /** Executes the {@code call}, {@code gate} and {@code throw} instructions, in that order. */
    public void carryOut() {
        String port = orders.get("call");
        if (port != null) {
            Caller.obey(Integer.parseInt(port), name + " #" + count + (redelivered ? " again" : ""));
        }
        String gate = orders.get("gate");
        if (gate != null && !Seen.awaitGate(gate)) {
            throw new EJBException("nobody opened gate " + gate);
        }
        if (applies("throw")) {
            throw new IllegalStateException("told to throw at attempt " + count);
        }
    }

    /** Returns whether the instruction applies to this delivery attempt. */
    public boolean applies(String order) {
        return count <= Integer.parseInt(orders.getOrDefault(order, "0"));
    }
}
