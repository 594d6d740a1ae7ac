package io.reprise.broker.ra.core.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.utils.UUID;

/**
 * Gives the messages of other protocols the only kind of id that the core protocol has, a time-based UUID. A reply whose correlation id
 * is such an alias gets the original id, so that the requester recognises it. This server remembers the latest {@value #MAX_IDS}
 * aliases. Thread-safe.
 */
public final class MessageIdAliases {
    private static final int MAX_IDS = 20_000;
    private static final int MAX_ID_CHARACTERS = 256;
    private static final Pattern OWN_ID =
            Pattern.compile("ID:([0-9a-f]{8}-[0-9a-f]{4}-1[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12})");

    private final Map<String, String> originals = new LinkedHashMap<>();

    static String text(Object uuid) {
        return "ID:" + uuid;
    }

    UUID uuidOf(String messageId) {
        Matcher own = OWN_ID.matcher(messageId);
        if (own.matches()) {
            return new UUID(java.util.UUID.fromString(own.group(1)));
        }
        byte[] hash = new UUID(java.util.UUID.nameUUIDFromBytes(messageId.getBytes(UTF_8))).asBytes();
        UUID alias = new UUID(UUID.TYPE_TIME_BASED, hash);
        if (messageId.length() <= MAX_ID_CHARACTERS) {
            remember(text(alias), messageId);
        }
        return alias;
    }

    private synchronized void remember(String alias, String original) {
        originals.remove(alias);
        originals.put(alias, original);
        if (originals.size() > MAX_IDS) {
            originals.remove(originals.keySet().iterator().next());
        }
    }

    /** Replaces the aliases in a selector, so that a message can be selected by the id under which it was seen. */
    public String originalsIn(String selector) {
        return OWN_ID.matcher(selector)
                .replaceAll(id -> Matcher.quoteReplacement(original(id.group()).replace("'", "''")));
    }

    synchronized String original(String correlationId) {
        return originals.getOrDefault(correlationId, correlationId);
    }
}
