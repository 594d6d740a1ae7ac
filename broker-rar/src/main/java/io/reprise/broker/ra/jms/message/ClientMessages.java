package io.reprise.broker.ra.jms.message;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.io.Serializable;
import org.apache.qpid.jms.JmsAcknowledgeCallback;
import org.apache.qpid.jms.message.JmsBytesMessage;
import org.apache.qpid.jms.message.JmsMapMessage;
import org.apache.qpid.jms.message.JmsMessage;
import org.apache.qpid.jms.message.JmsObjectMessage;
import org.apache.qpid.jms.message.JmsStreamMessage;
import org.apache.qpid.jms.message.JmsTextMessage;
import org.jspecify.annotations.Nullable;

/**
 * The six message types, corrected where the client library departs from the Jakarta Messaging Javadoc:
 *
 * <ul>
 *   <li>Every call of {@code acknowledge} acknowledges, not only the first on each message.
 *   <li>A bytes or stream message can be extended and sent again.
 *   <li>Those two also have the {@link StreamProperties}, and all have {@link NonStandardProperties}.
 *   <li>{@code isBodyAssignableTo} returns false for an object that cannot be deserialized.
 *   <li>Artemis's client gets an object's bytes; see {@link ArtemisObjects}.
 *   <li>A sender reads back its own destination objects; see {@link GivenDestinations}.
 * </ul>
 *
 * <p>The classes are public so that frameworks can call them by reflection.
 */
final class ClientMessages {
    private ClientMessages() {}

    private static void acknowledge(JmsMessage message) throws JMSException {
        JmsAcknowledgeCallback callback = message.getAcknowledgeCallback();
        if (callback != null) {
            callback.acknowledge();
        }
    }

    public static final class Empty extends JmsMessage {
        Empty(MessageFacade body) {
            super(body);
        }

        @Override
        public Empty copy() throws JMSException {
            Empty copy = new Empty((MessageFacade) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }
    }

    public static final class OfText extends JmsTextMessage {
        OfText(TextBody body) {
            super(body);
        }

        @Override
        public OfText copy() throws JMSException {
            OfText copy = new OfText((TextBody) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }
    }

    public static final class OfMap extends JmsMapMessage {
        OfMap(MapBody body) {
            super(body);
        }

        @Override
        public OfMap copy() throws JMSException {
            OfMap copy = new OfMap((MapBody) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }
    }

    public static final class OfBytes extends JmsBytesMessage {
        private boolean resetBySend;

        OfBytes(BytesBody body) {
            super(body);
        }

        @Override
        public OfBytes copy() throws JMSException {
            OfBytes copy = new OfBytes((BytesBody) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!StreamProperties.apply(this, name, value) && !NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }

        @Override
        public void onSend(long ttlMillis) throws JMSException {
            boolean writable = resetBySend || !isReadOnlyBody();
            super.onSend(ttlMillis);
            resetBySend = writable;
        }

        @Override
        public void reset() throws JMSException {
            super.reset();
            resetBySend = false;
        }

        @Override
        protected void checkReadOnlyBody() throws MessageNotWriteableException {
            if (resetBySend && !isReadOnly()) {
                setReadOnlyBody(false);
            }
            super.checkReadOnlyBody();
        }
    }

    public static final class OfStream extends JmsStreamMessage {
        private boolean resetBySend;

        OfStream(StreamBody body) {
            super(body);
        }

        @Override
        public OfStream copy() throws JMSException {
            OfStream copy = new OfStream((StreamBody) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!StreamProperties.apply(this, name, value) && !NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }

        @Override
        public void onSend(long ttlMillis) throws JMSException {
            boolean writable = resetBySend || !isReadOnlyBody();
            super.onSend(ttlMillis);
            resetBySend = writable;
        }

        @Override
        public void reset() throws JMSException {
            super.reset();
            resetBySend = false;
        }

        @Override
        protected void checkReadOnlyBody() throws MessageNotWriteableException {
            if (resetBySend && !isReadOnly()) {
                setReadOnlyBody(false);
            }
            super.checkReadOnlyBody();
        }
    }

    public static final class OfObject extends JmsObjectMessage {
        private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

        OfObject(ObjectBody body) {
            super(body);
        }

        @Override
        public OfObject copy() throws JMSException {
            OfObject copy = new OfObject((ObjectBody) getFacade().copy());
            copy.copy(this);
            return copy;
        }

        @Override
        public void acknowledge() throws JMSException {
            ClientMessages.acknowledge(this);
        }

        @Override
        public void setObjectProperty(String name, Object value) throws JMSException {
            if (!NonStandardProperties.set(this, name, value)) {
                super.setObjectProperty(name, value);
            }
        }

        @Override
        public String getStringProperty(String name) throws JMSException {
            return NonStandardProperties.getString(this, name);
        }

        @Override
        public void setJMSDestination(@Nullable Destination destination) throws JMSException {
            super.setJMSDestination(destination);
            GivenDestinations.keepDestination(this, destination);
        }

        @Override
        public @Nullable Destination getJMSDestination() {
            return GivenDestinations.destination(this);
        }

        @Override
        public void setJMSReplyTo(@Nullable Destination destination) throws JMSException {
            super.setJMSReplyTo(destination);
            GivenDestinations.keepReplyTo(this, destination);
        }

        @Override
        public @Nullable Destination getJMSReplyTo() {
            return GivenDestinations.replyTo(this);
        }

        @Override
        public @Nullable Serializable getObject() throws JMSException {
            ObjectBody body = (ObjectBody) getFacade();
            return body.hasBody() && ArtemisObjects.onlyCopies(STACK.getCallerClass())
                    ? body.serialized()
                    : super.getObject();
        }

        @Override
        public boolean isBodyAssignableTo(@SuppressWarnings("rawtypes") Class target) throws JMSException {
            // Qpid JMS's final getBody also calls this. Let it throw there, so that the error names the refused class.
            if (STACK.getCallerClass() == JmsMessage.class) {
                return super.isBodyAssignableTo(target);
            }
            try {
                Object body = getObject();
                return body == null || target.isInstance(body);
            } catch (MessageFormatException notDeserializable) {
                return false;
            }
        }
    }
}
