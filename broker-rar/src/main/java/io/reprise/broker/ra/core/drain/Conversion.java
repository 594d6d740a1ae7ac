package io.reprise.broker.ra.core.drain;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.spi.BodyUpload;
import io.reprise.broker.model.spi.BrowsedMessage;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.artemis.ArtemisMessage;
import io.reprise.broker.ra.artemis.ArtemisQueue;
import io.reprise.broker.ra.artemis.ArtemisStore;
import io.reprise.broker.ra.core.message.CoreDecoder;
import io.reprise.broker.ra.core.message.CoreEncoder;
import io.reprise.broker.ra.core.message.CoreNames;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.InflaterInputStream;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.message.impl.CoreMessage;
import org.apache.activemq.artemis.utils.UUID;
import org.jspecify.annotations.Nullable;

/** Converts the messages of one batch, as the core protocol does. Throws a {@code BrokerException} if that fails. Not thread-safe. */
final class Conversion {
    /** The longest body that is converted in one piece. Artemis's text has two bytes per character. */
    private static final int MAX_ENCODED_BYTES = 2 * LargeBody.MAX_WHOLE_BYTES;

    private final DefaultVpn vpn;
    private final CoreNames names;
    private final long nowMillis;

    Conversion(DefaultVpn vpn, long nowMillis) {
        this.vpn = vpn;
        this.names = vpn.names();
        this.nowMillis = nowMillis;
    }

    /** May upload the body. Throws {@link SizeLimit.Exceeded} before it does. */
    ImportedMessage toReprise(ArtemisMessage message, ArtemisStore store, ArtemisQueue queue, SizeLimit limit) {
        ImportedMessage checked = check(message, store, queue, limit);
        if (message.type() != CoreMessage.BYTES_TYPE) {
            return checked;
        }
        try (InputStream body = openBody(message)) {
            return checked.withMessage(
                    upload(checked.message(), body, queue, checked.deadFrom().isPresent()));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Like {@link #toReprise}, but stores nothing, and so leaves out the body of a {@code BytesMessage}. */
    ImportedMessage check(ArtemisMessage message, ArtemisStore store, ArtemisQueue queue, SizeLimit limit) {
        CoreMessage headers = headers(message);
        String originAddress = Objects.toString(message.properties().get("_AMQ_ORIG_ADDRESS"), "");
        Optional<EndpointKey> deadFrom = Optional.ofNullable(
                        message.properties().get("_AMQ_ORIG_QUEUE"))
                .filter(origin -> store.takesDeadLetters(queue.address(), originAddress))
                .map(origin -> Counterparts.endpoint(origin.toString(), !origin.equals(originAddress)))
                .filter(vpn::has);
        EndpointKey sentTo = deadFrom.orElseGet(() -> Counterparts.endpoint(queue));
        TopicName topic = sentTo.isQueue()
                ? TopicName.queueTopic(sentTo.name())
                : TopicName.of(names.topic(deadFrom.isPresent() ? originAddress : message.address()));
        try (InputStream body = openBody(message)) {
            Message decoded = decode(headers, body, topic);
            long sizeBytes = decoded.sizeBytes() + body.transferTo(OutputStream.nullOutputStream());
            requireStorable(topic, sizeBytes);
            limit.require(message.id(), sizeBytes, deadFrom.isPresent());
            return new ImportedMessage(
                    decoded,
                    Math.max(0, message.expirationMillis()),
                    deadFrom,
                    headers.containsProperty(CoreMessage.HDR_ACTUAL_EXPIRY_TIME));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static InputStream openBody(ArtemisMessage message) {
        boolean compressed = Boolean.TRUE.equals(message.properties().get(CoreMessage.HDR_LARGE_COMPRESSED.toString()));
        return compressed
                ? new InflaterInputStream(message.body().get())
                : message.body().get();
    }

    private static BrokerException unreadable(IOException cause) {
        return new BrokerException(ErrorCode.PARSE_ERROR, "The body cannot be read: " + cause.getMessage(), cause);
    }

    private static void requireStorable(TopicName topic, long sizeBytes) {
        int maxBytes = topic.isQueueTopic() ? LargeBody.MAX_BYTES : LargeBody.MAX_WHOLE_BYTES;
        if (sizeBytes > maxBytes) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "A " + (topic.isQueueTopic() ? "queue" : "topic") + "'s message may have at most " + maxBytes
                            + " bytes");
        }
    }

    private static CoreMessage headers(ArtemisMessage message) {
        CoreMessage headers = new CoreMessage(0, 64);
        headers.setType(message.type())
                .setDurable(message.durable())
                .setPriority(message.priority())
                .setTimestamp(message.timestampMillis())
                .setExpiration(message.expirationMillis());
        message.properties().forEach(headers::putObjectProperty);
        headers.removeProperty(VendorProperty.DELIVERY_MODE.propertyName());
        return message.userId() == null ? headers : headers.setUserID(new UUID(UUID.TYPE_TIME_BASED, message.userId()));
    }

    /** Leaves a streamed body unread. */
    private Message decode(CoreMessage headers, InputStream body, TopicName topic) throws IOException {
        boolean streamed = headers.getType() == CoreMessage.BYTES_TYPE;
        byte[] whole = streamed ? new byte[0] : body.readNBytes(MAX_ENCODED_BYTES);
        if (!streamed && body.read() >= 0) {
            throw new BrokerException(
                    ErrorCode.MESSAGE_TOO_BIG,
                    "Only a BytesMessage may take more than " + MAX_ENCODED_BYTES + " bytes in Artemis");
        }
        // The time to live is the sender's, from which JMSExpiration is computed.
        long sentMillis = headers.getTimestamp() > 0 ? headers.getTimestamp() : nowMillis;
        Message message = CoreDecoder.decode(headers, whole, topic, names, sentMillis);
        KeyProperties.check(message);

        return message;
    }

    private Message upload(Message message, InputStream body, ArtemisQueue queue, boolean deadLetter)
            throws IOException {
        EndpointKey target = Counterparts.endpoint(queue);
        return deadLetter && target.isQueue()
                ? BodyUpload.readDeadLetter(names.client().vpn(), TopicName.queueTopic(target.name()), message, body)
                : BodyUpload.read(names.client().vpn(), message, body);
    }

    /** The result is persistent, because Artemis restarts before any application can receive it. */
    ArtemisMessage toArtemis(MessageView view, Message message) {
        CoreMessage core = new CoreEncoder(names, true)
                .headers(
                        new BrowsedMessage(
                                message,
                                view.msgId(),
                                view.replicationGroupMsgId(),
                                view.spooledTimeMillis(),
                                view.expirationMillis(),
                                view.deliveryCount() + 1,
                                view.deadLetter()),
                        nowMillis);
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        for (SimpleString name : core.getPropertyNames()) {
            Object value = core.getObjectProperty(name);
            properties.put(name.toString(), value instanceof SimpleString text ? text.toString() : value);
        }
        properties.remove(VendorProperty.REPLICATION_GROUP_MSG_ID.propertyName());
        properties.compute(
                SpecialProperties.SCHEDULED_DELIVERY,
                (name, sent) -> view.delayedUntilMillis() > nowMillis ? view.delayedUntilMillis() : null);
        return new ArtemisMessage(
                0,
                core.getAddress(),
                core.getType(),
                true,
                core.getPriority(),
                core.getTimestamp(),
                core.getExpiration(),
                core.getUserID() == null ? null : core.getUserID().asBytes(),
                properties,
                body(message));
    }

    private static Supplier<InputStream> body(Message message) {
        if (message.bodyKind() == BodyKind.BYTES) {
            return message::openBody;
        }
        byte[] encoded = CoreEncoder.body(message);
        return () -> new ByteArrayInputStream(encoded);
    }
}
