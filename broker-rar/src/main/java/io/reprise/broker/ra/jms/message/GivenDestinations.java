package io.reprise.broker.ra.jms.message;

import jakarta.jms.Destination;
import jakarta.jms.Message;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.message.JmsMessage;
import org.jspecify.annotations.Nullable;

/**
 * Lets a sender read back the destination objects that it passed in. The library replaces another provider's object, such as a queue that is
 * declared in the server, with one that the original does not equal. A copy of the message keeps only the replacement.
 */
public final class GivenDestinations {
    private GivenDestinations() {}

    /** An application's object, which stands for a header as long as the header has this replacement. */
    record Given(Destination original, JmsDestination replacement) {}

    /** Call it before a send, which then sets the header to the target. */
    public static void sendingTo(@Nullable Message message, Destination original, JmsDestination target) {
        if (message instanceof JmsMessage own && own.getFacade() instanceof MessageFacade facade) {
            facade.headers().givenDestination = new Given(original, target);
        }
    }

    /** Call it after the header has been set. */
    public static void keepReplyTo(Message message, @Nullable Destination original) {
        if (message instanceof JmsMessage own && own.getFacade() instanceof MessageFacade facade) {
            facade.headers().givenReplyTo = given(original, facade.getReplyTo());
        }
    }

    static void keepDestination(JmsMessage message, @Nullable Destination original) {
        MessageHeaders headers = headersOf(message);
        // A send passes the replacement itself.
        if (originalOf(headers.givenDestination, headers.destination()) == null || original != headers.destination()) {
            headers.givenDestination = given(original, headers.destination());
        }
    }

    static @Nullable Destination destination(JmsMessage message) {
        MessageHeaders headers = headersOf(message);
        Destination original = originalOf(headers.givenDestination, headers.destination());
        return original == null ? headers.destination() : original;
    }

    static @Nullable Destination replyTo(JmsMessage message) {
        MessageHeaders headers = headersOf(message);
        Destination original = originalOf(headers.givenReplyTo, headers.replyTo());
        return original == null ? headers.replyTo() : original;
    }

    private static @Nullable Given given(@Nullable Destination original, @Nullable JmsDestination replacement) {
        return original == null || replacement == null ? null : new Given(original, replacement);
    }

    private static @Nullable Destination originalOf(@Nullable Given given, @Nullable JmsDestination header) {
        return given != null && given.replacement() == header ? given.original() : null;
    }

    private static MessageHeaders headersOf(JmsMessage message) {
        return ((MessageFacade) message.getFacade()).headers();
    }
}
