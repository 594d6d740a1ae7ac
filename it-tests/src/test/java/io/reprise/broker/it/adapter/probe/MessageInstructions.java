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
public final class MessageInstructions {
    private final String name;
    private final int deliveryCount;
    private final boolean redelivered;
    private final Map<String, String> instructions;

    private MessageInstructions(String name, int deliveryCount, boolean redelivered, Map<String, String> instructions) {
        this.name = name;
        this.deliveryCount = deliveryCount;
        this.redelivered = redelivered;
        this.instructions = instructions;
    }

    /**
     * Parses the instructions and records the delivery as {@code <bean> <name> #<count>}, followed by {@code again} if
     * the message is redelivered.
     */
    public static MessageInstructions recordDelivery(String bean, Message message) {
        try {
            String[] words = ((TextMessage) message).getText().split(" ", -1);
            int deliveryCount = message.getIntProperty("JMSXDeliveryCount");
            boolean redelivered = message.getJMSRedelivered();
            ProbeLog.add(bean + " " + words[0] + " #" + deliveryCount + (redelivered ? " again" : ""));
            Map<String, String> instructions = Arrays.stream(words)
                    .skip(1)
                    .map(word -> word.split("=", 2))
                    .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
            return new MessageInstructions(words[0], deliveryCount, redelivered, instructions);
        } catch (JMSException e) {
            throw new EJBException(e);
        }
    }

    public String name() {
        return name;
    }

    /** Executes the {@code call}, {@code gate} and {@code throw} instructions, in that order. */
    public void execute() {
        String port = instructions.get("call");
        if (port != null) {
            TestCallback.reportAndFollowInstruction(
                    Integer.parseInt(port), name + " #" + deliveryCount + (redelivered ? " again" : ""));
        }
        String gate = instructions.get("gate");
        if (gate != null && !ProbeLog.awaitGate(gate)) {
            throw new EJBException("nobody opened gate " + gate);
        }
        if (applies("throw")) {
            throw new IllegalStateException("told to throw at attempt " + deliveryCount);
        }
    }

    /** Returns whether the instruction applies to this delivery attempt. */
    public boolean applies(String instruction) {
        return deliveryCount <= Integer.parseInt(instructions.getOrDefault(instruction, "0"));
    }
}
