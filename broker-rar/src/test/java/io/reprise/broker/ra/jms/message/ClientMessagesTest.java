package io.reprise.broker.ra.jms.message;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.ra.jms.ClientFixture;
import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import java.io.Serializable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClientMessagesTest extends ClientFixture {
    private Session session;
    private MessageProducer producer;
    private MessageConsumer consumer;

    @BeforeEach
    void openSession() throws JMSException {
        session = session(Session.CLIENT_ACKNOWLEDGE);
        producer = session.createProducer(orders);
        consumer = session.createConsumer(orders);
    }

    @Test
    void acknowledgingAMessageAgainAcknowledgesThoseReceivedSince() throws JMSException {
        for (Message message : List.of(
                session.createMessage(),
                session.createTextMessage("a"),
                session.createMapMessage(),
                session.createBytesMessage(),
                session.createStreamMessage(),
                session.createObjectMessage("a"))) {
            Message first = roundTrip(message);
            first.acknowledge();
            roundTrip(message);

            first.acknowledge();

            assertThat(requireNonNull(vpn.queue("orders")).inFlightCount()).isZero();
        }
    }

    @Test
    void aBytesMessageCanBeExtendedAfterASendUntilItIsReset() throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.writeByte((byte) 1);
        Message first = roundTrip(message);
        assertThat(message.getBodyLength()).isEqualTo(1);

        message.writeByte((byte) 2);

        assertThat(roundTrip(message).getBody(byte[].class)).containsExactly(1, 2);
        assertThat(first.getBody(byte[].class)).containsExactly(1);
        message.reset();
        assertThatThrownBy(() -> message.writeInt(3)).isInstanceOf(MessageNotWriteableException.class);
    }

    @Test
    void aStreamMessageCanBeExtendedAfterASendUnlessItWasReceived() throws JMSException {
        StreamMessage message = session.createStreamMessage();
        message.writeInt(1);
        roundTrip(message);

        message.writeInt(2);

        StreamMessage received = (StreamMessage) roundTrip(message);
        assertThat(List.of(received.readInt(), received.readInt())).containsExactly(1, 2);
        producer.send(received);
        assertThatThrownBy(() -> received.writeInt(3)).isInstanceOf(MessageNotWriteableException.class);
    }

    @Test
    void anObjectThatCannotBeDeserializedIsNotAssignable() throws JMSException {
        Message readable = roundTrip(session.createObjectMessage("a"));
        Message unreadable = roundTrip(session.createObjectMessage(new Unreadable()));

        assertThat(readable.isBodyAssignableTo(String.class)).isTrue();
        assertThat(readable.isBodyAssignableTo(Integer.class)).isFalse();
        assertThat(unreadable.isBodyAssignableTo(Serializable.class)).isFalse();
        assertThatThrownBy(() -> unreadable.getBody(String.class))
                .isInstanceOf(MessageFormatException.class)
                .hasMessageContaining("Unreadable");
    }

    private Message roundTrip(Message message) throws JMSException {
        producer.send(message);
        return consumer.receive(TIMEOUT_MILLIS);
    }

    private record Unreadable() implements Serializable {
        private Object readResolve() {
            throw new IllegalStateException("Unreadable");
        }
    }
}
