package io.reprise.broker.ra.jms.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.message.VendorProperty;
import io.reprise.broker.model.spi.artemis.OriginProperties;
import io.reprise.broker.ra.live.LiveDelivery;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes, on demand, the properties that the broker adds to a received message. If the message is sent again, it
 * keeps only retained, closure (the publisher's correlation tag), content type and dead message queue eligibility. With
 * the publisher id and sequence, the copy would be dropped as a duplicate.
 */
public record ReceivedProperties(StoredMessage delivery) {

    Message message() {
        return delivery.message();
    }

    @Nullable
    Object value(String name) {
        VendorProperty property = VendorProperty.find(name);
        if (property == null) {
            return name.equals(SpecialProperties.PRESERVE_UNDELIVERED)
                            && !message().dmqEligible()
                    ? false
                    : null;
        }
        return value(property);
    }

    /** Returns one of the {@link OriginProperties}, which hide the copies that an application made from an earlier dead letter. */
    public @Nullable Object origin(String name) {
        return name.startsWith("_AMQ_")
                ? deadLetterValue(
                        deadLetter -> OriginProperties.value(name, message().topic(), deadLetter))
                : null;
    }

    public @Nullable Object value(VendorProperty property) {
        return delivery instanceof LiveDelivery live ? liveValue(live, property) : storedValue(property);
    }

    private @Nullable Object storedValue(VendorProperty property) {
        return switch (property) {
            case DELIVERY_MODE -> message().deliveryMode().onEndpoint().name();
            case REPLICATION_GROUP_MSG_ID -> delivery.replicationGroupMsgId().format();
            case REPLAY -> replay() == 0 ? null : replay();
            case FIRST_PUBLISH_TIME -> replay() == 0 ? null : delivery.spooledTimeMillis();
            case DEATH_REASON ->
                deadLetterValue(deadLetter -> deadLetter.reason().text());
            case DEATH_QUEUE -> deadLetterValue(DeadLetter::endpointName);
            case DEATH_TIME -> deadLetterValue(DeadLetter::timeMillis);
            case DEATH_COUNT -> deadLetterValue(DeadLetter::deliveryCount);
            default -> property.valueIn(message());
        };
    }

    private int replay() {
        return delivery instanceof Delivery delivered ? delivered.replay() : 0;
    }

    /** Returns a property of a delivery to a subscriber without a queue. Its mode is always DIRECT, however the message was published. */
    private static @Nullable Object liveValue(LiveDelivery delivery, VendorProperty property) {
        LiveMessage live = delivery.live();
        return switch (property) {
            case DELIVERY_MODE -> DeliveryMode.DIRECT.name();
            case MESSAGE_TYPE -> delivery.type();
            case QOS -> live.guaranteed() ? "GUARANTEED" : "STANDARD";
            case EPOCH -> live.position().epoch();
            case SEQ -> live.position().seq();
            case HEAD_EPOCH -> live.head().epoch();
            case HEAD_SEQ -> live.head().seq();
            case DISCARDED -> delivery.discardedBefore() > 0 ? delivery.discardedBefore() : null;
            case RECOVERY -> recovery(delivery.recoveryComplete());
            default -> property.valueIn(live.message());
        };
    }

    private static @Nullable Object recovery(@Nullable Boolean complete) {
        return complete == null ? null : complete ? "DATA_SYNC" : "DATA_RESYNC";
    }

    private @Nullable Object deadLetterValue(Function<DeadLetter, @Nullable Object> getter) {
        return delivery.deadLetter().map(getter).orElse(null);
    }

    void addNamesTo(Set<String> names) {
        for (VendorProperty property : VendorProperty.values()) {
            if (property.isListed() && value(property.propertyName()) != null) {
                names.add(property.propertyName());
            }
        }
        OriginProperties.NAMES.stream().filter(name -> origin(name) != null).forEach(names::add);
        if (!message().dmqEligible()) {
            names.add(SpecialProperties.PRESERVE_UNDELIVERED);
        }
    }
}
