package io.reprise.broker.engine.store;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.settings.AttributeValues;
import jakarta.json.Json;
import jakarta.json.JsonBuilderFactory;
import jakarta.json.JsonObjectBuilder;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts settings to and from their stored form, which is the JSON object of the management API. */
public final class SettingsJson {
    /** Created once, because looking up the JSON provider takes longer than writing an object. */
    private static final JsonBuilderFactory BUILDERS = Json.createBuilderFactory(Map.of());

    private SettingsJson() {}

    public static String write(EndpointSettings settings) {
        return write(settings.toMap());
    }

    public static String write(VpnSettings settings) {
        return write(settings.toMap());
    }

    public static String write(ReplayLogSettings settings) {
        return write(settings.toMap());
    }

    public static String write(AttributeValues values) {
        return write(values.toStoredMap());
    }

    private static String write(Map<String, Object> settings) {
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
        return object.build().toString();
    }

    /** Parses an endpoint's settings as stored by any version. Missing attributes get their defaults. */
    public static EndpointSettings read(EndpointKind kind, String json) {
        return EndpointSettings.defaults(kind).with(parse(json));
    }

    /** Parses a VPN's settings as stored by any version. Missing attributes get their defaults. */
    public static VpnSettings readVpn(String json) {
        return VpnSettings.DEFAULTS.with(parse(json));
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
