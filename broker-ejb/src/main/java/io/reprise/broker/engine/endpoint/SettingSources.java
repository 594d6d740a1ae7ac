package io.reprise.broker.engine.endpoint;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where an endpoint's values come from. A value is an <em>override</em> if an administrator or an application set it, and no
 * declaration changes it then.
 *
 * @param declared whether the endpoint was created from a declaration, and so follows it
 * @param byAttribute the overrides, and the values that the server's configuration gives
 * @param beans the subscriptions that beans have added
 */
public record SettingSources(boolean declared, Map<String, String> byAttribute, BeanClaims beans) {
    public static final String ADMINISTRATOR = "administrator";
    public static final String APPLICATION = "application";
    public static final SettingSources NONE = new SettingSources(false, Map.of(), BeanClaims.NONE);

    /** The stored key that marks a declared endpoint. */
    private static final String ALL_OTHERS = "*";

    private static final String DECLARATION = "declaration";

    private static final String PAUSED_ON = "Artemis pause on ";

    public SettingSources {
        byAttribute = Map.copyOf(byAttribute);
    }

    /** Returns the names of the attributes whose values differ. */
    public static Set<String> differences(EndpointSettings before, EndpointSettings after) {
        Map<String, Object> changed = after.values().toMap();
        changed.entrySet().removeAll(before.values().toMap().entrySet());
        return changed.keySet();
    }

    public boolean isOverride(String attribute) {
        String source = byAttribute.get(attribute);
        return ADMINISTRATOR.equals(source) || APPLICATION.equals(source) || isPause(source);
    }

    /** Returns the source of {@code egressEnabled=false} while a node's Artemis, or the management address, has paused the destination. */
    public static String pauseOn(String node) {
        return PAUSED_ON + node;
    }

    public boolean isPausedByArtemis() {
        return isPause(byAttribute.get(EndpointAttributes.EGRESS_ENABLED.toString()));
    }

    private static boolean isPause(@Nullable String source) {
        return source != null && source.startsWith(PAUSED_ON);
    }

    public SettingSources without(String attribute) {
        Map<String, String> changed = new HashMap<>(byAttribute);
        changed.remove(attribute);
        return new SettingSources(declared, changed, beans);
    }

    public SettingSources with(BeanClaims changed) {
        return new SettingSources(declared, byAttribute, changed);
    }

    public boolean hasOverrides() {
        return byAttribute.keySet().stream().anyMatch(this::isOverride);
    }

    public SettingSources with(Set<String> attributes, String source) {
        Map<String, String> changed = new HashMap<>(byAttribute);
        attributes.forEach(attribute -> changed.put(attribute, source));
        // A declared exact quota would hide the quota in MB.
        if (Stream.of(EndpointKind.values())
                .anyMatch(kind -> attributes.contains(
                        EndpointAttributes.MAX_SPOOL_USAGE.required(kind).name()))) {
            changed.put(EndpointAttributes.MAX_SPOOL_BYTES.toString(), source);
        }
        return new SettingSources(declared, changed, beans);
    }

    /** Returns the sources of an endpoint that follows a declaration with the given sources. */
    public SettingSources following(Map<String, String> declaration) {
        Map<String, String> changed = new HashMap<>(declaration);
        byAttribute.forEach((attribute, source) -> {
            if (isOverride(attribute)) {
                changed.put(attribute, source);
            }
        });
        return new SettingSources(true, changed, beans);
    }

    /** Returns a source for every attribute, given the values that the VPN has as defaults. */
    public Map<String, String> describe(EndpointSettings settings, Map<String, Object> vpnDefaults) {
        Set<String> special = differences(EndpointSettings.defaults(settings.kind()), settings);
        Map<String, String> all = new LinkedHashMap<>();
        settings.values().toMap().forEach((attribute, value) -> {
            String initial =
                    value.equals(vpnDefaults.get(attribute)) ? "VPN default" : declared ? DECLARATION : "creation";
            all.put(attribute, byAttribute.getOrDefault(attribute, special.contains(attribute) ? initial : "default"));
        });
        return all;
    }

    Map<String, String> toStored() {
        Map<String, String> stored = new TreeMap<>(byAttribute);
        if (declared) {
            stored.put(ALL_OTHERS, DECLARATION);
        }
        beans.addTo(stored);
        return stored;
    }

    static SettingSources ofStored(Map<String, String> stored) {
        Map<String, String> byAttribute = new HashMap<>(stored);
        boolean declared = byAttribute.remove(ALL_OTHERS) != null;
        BeanClaims beans = BeanClaims.takeFrom(byAttribute);
        return stored.isEmpty() ? NONE : new SettingSources(declared, byAttribute, beans);
    }
}
