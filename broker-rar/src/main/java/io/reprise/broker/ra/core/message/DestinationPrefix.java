package io.reprise.broker.ra.core.message;

import static java.io.ObjectStreamConstants.SC_SERIALIZABLE;
import static java.io.ObjectStreamConstants.TC_ARRAY;
import static java.io.ObjectStreamConstants.TC_CLASSDESC;
import static java.io.ObjectStreamConstants.TC_ENDBLOCKDATA;
import static java.io.ObjectStreamConstants.TC_NULL;
import static java.io.ObjectStreamConstants.TC_OBJECT;
import static java.io.ObjectStreamConstants.TC_STRING;

import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.ObjectStreamClass;
import org.apache.activemq.artemis.api.core.SimpleString;

/**
 * The serialized form of a destination of Artemis's client, up to the value of its last field, {@link #REPLACED}. The client's class has no
 * such field, so it skips the object that follows, even without that object's classes. Inserted before an object, these bytes thus replace it.
 */
final class DestinationPrefix {
    static final String PACKAGE = "org.apache.activemq.artemis.jms.client.";
    static final String REPLACED = "repriseReplaced";

    private static final String STRING = "Ljava/lang/String;";
    private static final long DESTINATION_UID = 5027962425462382883L;
    private static final long QUEUE_UID = -1106092883162295462L;
    private static final long TOPIC_UID = 7873614001276404156L;
    private static final long TEMPORARY_QUEUE_UID = -4624930377557954624L;
    private static final long TEMPORARY_TOPIC_UID = 845450764835635266L;

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream(768);
    private final DataOutputStream out = new DataOutputStream(bytes);
    private final int ownHandle;
    private int handles;

    private record Field(String name, String signature) {}

    DestinationPrefix(TopicName topic, String address) throws IOException {
        boolean queue = topic.isQueueTopic();
        boolean temporary = topic.isTemporaryDestination();
        out.writeByte(TC_OBJECT);
        writeClasses(queue, temporary);
        ownHandle = handles++;
        out.writeBoolean(queue);
        out.writeBoolean(temporary);
        writeString(address);
        writeString(temporary ? address : queue ? topic.queueName() : topic.text());
        writeSimpleString(address);
    }

    byte[] bytes() {
        return bytes.toByteArray();
    }

    /** Returns the number of handles that it adds to the stream. */
    int handles() {
        return handles;
    }

    /** Returns which of those handles is the destination's. */
    int ownHandle() {
        return ownHandle;
    }

    private void writeClasses(boolean queue, boolean temporary) throws IOException {
        String kind = queue ? "Queue" : "Topic";
        long uid = queue ? QUEUE_UID : TOPIC_UID;
        Field replaced = new Field(REPLACED, "Ljava/lang/Object;");
        if (temporary) {
            writeClass(
                    PACKAGE + "ActiveMQTemporary" + kind, queue ? TEMPORARY_QUEUE_UID : TEMPORARY_TOPIC_UID, replaced);
            writeClass(PACKAGE + "ActiveMQ" + kind, uid);
        } else {
            writeClass(PACKAGE + "ActiveMQ" + kind, uid, replaced);
        }
        writeClass(
                PACKAGE + "ActiveMQDestination",
                DESTINATION_UID,
                new Field("queue", "Z"),
                new Field("temporary", "Z"),
                new Field("address", STRING),
                new Field("name", STRING),
                new Field("simpleAddress", SimpleString.class.descriptorString()));
        out.writeByte(TC_NULL);
    }

    private void writeSimpleString(String text) throws IOException {
        out.writeByte(TC_OBJECT);
        writeClassOf(SimpleString.class, new Field("data", "[B"));
        out.writeByte(TC_ARRAY);
        writeClassOf(byte[].class);
        byte[] data = SimpleString.of(text).getData();
        out.writeInt(data.length);
        out.write(data);
    }

    /** Describes a class without a serializable superclass, and counts the handle of its instance. */
    private void writeClassOf(Class<?> type, Field... fields) throws IOException {
        writeClass(type.getName(), ObjectStreamClass.lookup(type).getSerialVersionUID(), fields);
        out.writeByte(TC_NULL);
        handles++;
    }

    /** The descriptor of the superclass must follow. */
    private void writeClass(String name, long uid, Field... fields) throws IOException {
        out.writeByte(TC_CLASSDESC);
        handles++;
        out.writeUTF(name);
        out.writeLong(uid);
        out.writeByte(SC_SERIALIZABLE);
        out.writeShort(fields.length);
        for (Field field : fields) {
            out.writeByte(field.signature().charAt(0));
            out.writeUTF(field.name());
            if (field.signature().length() > 1) {
                writeString(field.signature());
            }
        }
        out.writeByte(TC_ENDBLOCKDATA);
    }

    private void writeString(String text) throws IOException {
        out.writeByte(TC_STRING);
        out.writeUTF(text);
        handles++;
    }
}
