package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.server.ArtemisClasses;
import jakarta.jms.JMSException;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectStreamClass;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.Nullable;

/**
 * Deserializes the body of an ObjectMessage with the application's classes [WILDFLY.md 13]. A destination that the server declares, or that
 * a remote client sends, is an object of Artemis, whose classes the application usually cannot see. They come from the server.
 */
final class ObjectReader extends ObjectInputStream {
    private final @Nullable ClassLoader application = Thread.currentThread().getContextClassLoader();
    private final MessageContext context;
    private final NestedTemporaries temporaries;

    /** Once a class of Artemis has come from the server, the others must match it. The adapter has another version of some. */
    private boolean usesServersArtemis;

    ObjectReader(InputStream in, MessageContext context, NestedTemporaries temporaries) throws IOException {
        super(in);
        this.context = context;
        this.temporaries = temporaries;
        setObjectInputFilter(context.objectFilter());
        enableResolveObject(!temporaries.isEmpty());
    }

    @Override
    protected Class<?> resolveClass(ObjectStreamClass description) throws IOException, ClassNotFoundException {
        String name = description.getName();
        Class<?> type = usesServersArtemis ? ArtemisClasses.ofServersClient(name) : null;
        if (type == null) {
            type = ofApplication(name);
        }
        if (type == null) {
            type = ArtemisClasses.ofServersClient(name);
            usesServersArtemis |= type != null;
        }
        return type == null ? super.resolveClass(description) : type;
    }

    private @Nullable Class<?> ofApplication(String name) {
        try {
            return application == null ? null : Class.forName(name, false, application);
        } catch (ClassNotFoundException primitiveOrAbsent) {
            return null;
        }
    }

    @Override
    protected Class<?> resolveProxyClass(String[] interfaces) throws IOException, ClassNotFoundException {
        if (application == null) {
            return super.resolveProxyClass(interfaces);
        }
        Class<?>[] types = new Class<?>[interfaces.length];
        for (int i = 0; i < interfaces.length; i++) {
            types[i] = Class.forName(interfaces[i], false, application);
        }
        return Proxy.newProxyInstance(application, types, (proxy, method, arguments) -> null)
                .getClass();
    }

    /** Gives a remote client's temporary destination the engine's name, as its {@code JMSReplyTo} would have. */
    @Override
    protected Object resolveObject(Object object) throws IOException {
        try {
            TopicName topic = temporaries.topicOf(temporaryName(object));
            return topic == null ? object : context.destinationOf(topic);
        } catch (JMSException e) {
            throw new IOException(e);
        }
    }

    private static String temporaryName(Object object) throws JMSException {
        if (object instanceof TemporaryQueue queue) {
            return queue.getQueueName();
        }
        return object instanceof TemporaryTopic topic ? topic.getTopicName() : "";
    }
}
