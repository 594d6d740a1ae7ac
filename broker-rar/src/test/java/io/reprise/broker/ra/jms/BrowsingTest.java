package io.reprise.broker.ra.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a queue browser lists messages without consuming them. */
@Tag("no-linked-rerun")
class BrowsingTest extends ClientFixture {
    private static List<String> texts(Enumeration<?> messages) throws JMSException {
        List<String> texts = new ArrayList<>();
        while (messages.hasMoreElements()) {
            texts.add(text((Message) messages.nextElement()));
        }
        return texts;
    }

    @Test
    void eachEnumerationListsAllMessagesWithoutConsumingThem() throws JMSException {
        put("a", "b");
        QueueBrowser browser = session(Session.AUTO_ACKNOWLEDGE).createBrowser(orders);

        assertThat(texts(browser.getEnumeration())).containsExactly("a", "b");
        put("c");
        assertThat(texts(browser.getEnumeration())).containsExactly("a", "b", "c");

        assertThat(queuedMessages()).isEqualTo("a:0 b:0 c:0");
        assertThat(vpn.queue("orders").binds()).isEmpty();
        assertThat(browser.getQueue()).isEqualTo(orders);
        assertThat(browser.getMessageSelector()).isNull();
    }

    @Test
    void messagesAreReadOnlyAndAcknowledgingThemDoesNothing() throws JMSException {
        put("a");
        QueueBrowser browser = session(Session.CLIENT_ACKNOWLEDGE).createBrowser(orders);

        TextMessage message = (TextMessage) browser.getEnumeration().nextElement();
        message.acknowledge();

        assertThatThrownBy(() -> message.setText("x")).isInstanceOf(MessageNotWriteableException.class);
        assertThat(queuedMessages()).isEqualTo("a:0");
    }

    @Test
    void browserIsUnusableAfterItOrItsSessionCloses() throws JMSException {
        put("a");
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        QueueBrowser browser = session.createBrowser(orders);
        QueueBrowser other = session.createBrowser(orders);
        Enumeration<?> messages = other.getEnumeration();

        browser.close();
        assertThatThrownBy(browser::getEnumeration).isInstanceOf(IllegalStateException.class);
        session.close();
        assertThatThrownBy(other::getEnumeration).isInstanceOf(IllegalStateException.class);
        assertThat(messages.hasMoreElements()).isFalse();
        assertThatThrownBy(messages::nextElement).isInstanceOf(NoSuchElementException.class);
    }

    @Test
    void missingQueueAndInvalidSelectorAreRejected() throws JMSException {
        Session session = session(Session.AUTO_ACKNOWLEDGE);

        assertThatThrownBy(() -> session.createBrowser(new RepriseQueue("nowhere")))
                .isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> session.createBrowser(orders, "a = =")).isInstanceOf(InvalidSelectorException.class);
        assertThat(session.createBrowser(orders, " a = 1 ").getMessageSelector())
                .isEqualTo("a = 1");
    }
}
