package io.reprise.broker.engine.store;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObjectBuilder;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts settings to and from their stored form, which is the JSON object of the management API. */
public final class SettingsJson {
    /** Created once, because looking up the JSON provider takes longer than writing an object. */
    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());

    private static final String SOURCE_PREFIX = "source:";
    private static final String SUBSCRIBER_PREFIX = "subscriber:";
    private static final String ADDRESS = SUBSCRIBER_PREFIX + "address";
    private static final String SELECTOR = SUBSCRIBER_PREFIX + "selector";
    private static final String TRANSLATED = SUBSCRIBER_PREFIX + "translated";

    private SettingsJson() {}

    /**
     * @param sources where the values come from, by attribute name
     */
    public static String write(
            EndpointSettings settings, Map<String, String> sources, @Nullable SubscriberText subscriber) {
        Map<String, Object> json = settings.toMap();
        sources.forEach((attribute, source) -> json.put(SOURCE_PREFIX + attribute, source));
        if (subscriber != null) {
            json.put(ADDRESS, subscriber.address());
            json.put(SELECTOR, subscriber.selector());
            json.put(TRANSLATED, subscriber.translated());
        }
        return write(json, settings.values());
    }

    public static String write(VpnSettings settings) {
        return write(settings.toMap(), settings.values());
    }

    public static String write(ReplayLogSettings settings) {
        return write(settings.toMap(), settings.values());
    }

    public static String write(AttributeValues values) {
        return write(values.toStoredMap(), values);
    }

    private static String write(Map<String, Object> settings, AttributeValues values) {
        JsonObjectBuilder object = BUILDERS.createObjectBuilder();
        settings.forEach((name, value) -> {
            if (value instanceof Boolean flag) {
                object.add(name, flag);
            } else if (value instanceof Number number) {
                object.add(name, number.longValue());
            } else {
                object.add(name, value.toString());
            }
        });
        values.unusedNewAttributes().forEach(object::remove);
        return object.build().toString();
    }

    /** Parses an endpoint's settings as stored by any version. Missing attributes get their defaults. */
    public static EndpointSettings read(EndpointKind kind, String json) {
        Map<String, @Nullable Object> settings = parse(json);
        settings.keySet().removeIf(key -> key.startsWith(SOURCE_PREFIX) || key.startsWith(SUBSCRIBER_PREFIX));
        return EndpointSettings.defaults(kind).with(settings);
    }

    /** Returns the sources that are stored with an endpoint's settings, by attribute name. */
    public static Map<String, String> readSources(String json) {
        Map<String, String> sources = new HashMap<>();
        if (json.contains(SOURCE_PREFIX)) {
            parse(json).forEach((key, value) -> {
                if (key.startsWith(SOURCE_PREFIX)) {
                    sources.put(key.substring(SOURCE_PREFIX.length()), String.valueOf(value));
                }
            });
        }
        return sources;
    }

    public static @Nullable SubscriberText readSubscriber(String json) {
        if (!json.contains(SUBSCRIBER_PREFIX)) {
            return null;
        }
        Map<String, @Nullable Object> fields = parse(json);
        return fields.get(ADDRESS) instanceof String address && fields.get(SELECTOR) instanceof String selector
                ? new SubscriberText(address, selector, Boolean.TRUE.equals(fields.get(TRANSLATED)))
                : null;
    }

    /** Parses a VPN's settings as stored by any version. Missing attributes get their defaults, but a row without {@code closed} is open. */
    public static VpnSettings readVpn(String json) {
        return VpnSettings.OPEN.with(parse(json));
    }

    /** Parses a replay log's settings as stored by any version. Missing attributes get their defaults. */
    public static ReplayLogSettings readReplayLog(String json) {
        return ReplayLogSettings.DEFAULTS.with(parse(json));
    }

    /** Parses attributes as stored by any version. Missing ones are taken from {@code defaults}. */
    public static AttributeValues readInto(AttributeValues defaults, String json) {
        return defaults.with(parse(json));
    }

    private static Map<String, @Nullable Object> parse(String json) {
        return StrictJson.toMap(StrictJson.parseTrusted(json));
    }
}
