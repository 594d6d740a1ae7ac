package io.reprise.broker.ra.core.message;

import static java.io.ObjectStreamConstants.baseWireHandle;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.core.message.SerializedGraph.Found;
import io.reprise.broker.ra.jms.RepriseQueue;
import io.reprise.broker.ra.jms.RepriseTemporaryQueue;
import io.reprise.broker.ra.jms.RepriseTemporaryTopic;
import io.reprise.broker.ra.jms.RepriseTopic;
import io.reprise.broker.ra.jms.message.NestedTemporaries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes the destinations inside an ObjectMessage usable for one core client. A command may carry a temporary queue that a bean created, whose
 * class the client lacks, or one of another user, whose name is valid only for that user. The client gets a destination of its own
 * classes instead, with the address that {@code JMSReplyTo} would have. The stored body does not change, and nothing is deserialized.
 */
record NestedDestinations(CoreNames names, boolean prefixed) {
    static final int MAX_BODY_BYTES = 1 << 20;

    private static final Logger LOG = SafeLogger.of(NestedDestinations.class);
    private static final String ARTEMIS_TEMPORARY = DestinationPrefix.PACKAGE + "ActiveMQTemporary";
    private static final String OWN_PREFIX = RepriseQueue.class.getPackageName() + ".Reprise";
    private static final Set<String> OWN_QUEUES =
            Set.of(RepriseQueue.class.getName(), RepriseTemporaryQueue.class.getName());
    private static final Set<String> OWN_TOPICS =
            Set.of(RepriseTopic.class.getName(), RepriseTemporaryTopic.class.getName());

    private record Replacement(Found object, DestinationPrefix prefix) {}

    /** Finds the temporary destinations of this client's user in a body that it sends. */
    static NestedTemporaries sentBy(CoreNames names, byte[] body) {
        String text = searchable(body);
        return text.contains(ARTEMIS_TEMPORARY)
                ? NestedTemporaries.find(text, names::temporary)
                : NestedTemporaries.NONE;
    }

    private static String searchable(byte[] body) {
        return body.length > MAX_BODY_BYTES ? "" : new String(body, ISO_8859_1);
    }

    /** Returns the body for this client. It is the stored one if nothing needs a replacement, or if it cannot be parsed. */
    byte[] translate(Message message) {
        byte[] body = message.body();
        NestedTemporaries temporaries = NestedTemporaries.of(message);
        if (body.length > MAX_BODY_BYTES
                || (temporaries.isEmpty() && !searchable(body).contains(OWN_PREFIX))) {
            return body;
        }
        try {
            SerializedGraph.Contents contents = SerializedGraph.read(
                    body,
                    type -> OWN_QUEUES.contains(type)
                            || OWN_TOPICS.contains(type)
                            || type.startsWith(ARTEMIS_TEMPORARY));
            return insert(replacements(contents.objects(), temporaries), body, contents.referenceOffsets());
        } catch (IOException | BrokerException e) {
            LOG.log(Logger.Level.DEBUG, "The destinations in an ObjectMessage stay as they were sent", e);
            return body;
        }
    }

    private List<Replacement> replacements(List<Found> objects, NestedTemporaries temporaries) throws IOException {
        List<Replacement> replacements = new ArrayList<>();
        for (Found object : objects) {
            TopicName topic = topicToReplaceWith(object, temporaries);
            if (topic != null && replacements.size() < NestedTemporaries.MAX_DESTINATIONS) {
                replacements.add(new Replacement(object, new DestinationPrefix(topic, names.address(topic, prefixed))));
            }
        }
        replacements.sort(
                Comparator.comparingInt(replacement -> replacement.object().offset()));
        return replacements;
    }

    private @Nullable TopicName topicToReplaceWith(Found object, NestedTemporaries temporaries) {
        if (object.field().equals(DestinationPrefix.REPLACED)) {
            return null; // A client has forwarded a translated body.
        }
        if (OWN_QUEUES.contains(object.className())) {
            return TopicName.queueTopic(object.address());
        }
        if (OWN_TOPICS.contains(object.className())) {
            return TopicName.of(object.address());
        }
        return names.temporary(object.address()) == null ? temporaries.topicOf(object.address()) : null;
    }

    private static byte[] insert(List<Replacement> replacements, byte[] body, int[] referenceOffsets) {
        ByteBuffer renumbered = ByteBuffer.wrap(body.clone());
        for (int offset : referenceOffsets) {
            int handle = renumbered.getInt(offset) - baseWireHandle;
            renumbered.putInt(offset, baseWireHandle + newHandle(handle, replacements));
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream(body.length + 1024);
        int copied = 0;
        for (Replacement replacement : replacements) {
            int offset = replacement.object().offset();
            out.write(renumbered.array(), copied, offset - copied);
            out.writeBytes(replacement.prefix().bytes());
            copied = offset;
        }
        out.write(renumbered.array(), copied, body.length - copied);
        return out.toByteArray();
    }

    /** A reference to a replaced object leads to its replacement. Any other moves by the handles that were inserted before it. */
    private static int newHandle(int handle, List<Replacement> replacements) {
        int inserted = 0;
        for (Replacement replacement : replacements) {
            Found object = replacement.object();
            if (handle < object.firstHandle()) {
                break;
            }
            if (handle == object.handle()) {
                return object.firstHandle() + inserted + replacement.prefix().ownHandle();
            }
            inserted += replacement.prefix().handles();
        }
        return handle + inserted;
    }
}
