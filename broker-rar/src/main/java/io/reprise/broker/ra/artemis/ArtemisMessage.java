package io.reprise.broker.ra.artemis;

import java.io.InputStream;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A core message in types that both class loaders know: the adapter has its own copy of Artemis's classes.
 *
 * @param id its number in Artemis; 0 if it is not stored there yet
 * @param userId the bytes of {@code JMSMessageID}
 * @param body opens the body, in Artemis's encoding
 */
public record ArtemisMessage(
        long id,
        String address,
        byte type,
        boolean durable,
        byte priority,
        long timestampMillis,
        long expirationMillis,
        byte @Nullable [] userId,
        Map<String, @Nullable Object> properties,
        Supplier<InputStream> body) {}
