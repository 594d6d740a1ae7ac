package io.reprise.broker.ra.jms;

import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * The classes that an ObjectMessage may deserialize, given as class names or as package names that include their
 * subpackages. Primitives, strings, boxed types and arrays of allowed types are always allowed. The JVM's filter
 * ({@code jdk.serialFilter}) also applies. Immutable.
 *
 * @param everything whether all classes are allowed
 * @param prefixes class and package names; ignored if all classes are allowed
 */
public record DeserializationAllowList(boolean everything, List<String> prefixes) {
    /** Allows every class that the JVM's filter allows, so all senders must be trusted. */
    public static final DeserializationAllowList EVERYTHING = new DeserializationAllowList(true, List.of());

    /** A list that admits Artemis's destinations also admits those that Reprise's sessions create in their place. */
    private static final String ARTEMIS_DESTINATION = "org.apache.activemq.artemis.jms.client.ActiveMQDestination";

    private static final List<String> ALWAYS_ALLOWED = List.of(
            "java.lang.String",
            "java.lang.Number",
            "java.lang.Boolean",
            "java.lang.Byte",
            "java.lang.Short",
            "java.lang.Character",
            "java.lang.Integer",
            "java.lang.Long",
            "java.lang.Float",
            "java.lang.Double",
            "java.lang.Enum");

    public DeserializationAllowList {
        prefixes = List.copyOf(prefixes);
    }

    /** Parses comma-separated names. {@code *} allows all classes, and empty text only the built-in ones. */
    public static DeserializationAllowList parse(String text) {
        if (text.strip().equals("*")) {
            return EVERYTHING;
        }
        List<String> names = Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        return new DeserializationAllowList(false, names);
    }

    public boolean allows(Class<?> type) {
        Class<?> element = type;
        while (element.isArray()) {
            element = element.getComponentType();
        }
        String name = element.getName();
        return everything
                || element.isPrimitive()
                || ALWAYS_ALLOWED.contains(name)
                || prefixes.stream().anyMatch(prefix -> covers(prefix, name))
                || (isOwnDestination(element)
                        && prefixes.stream().anyMatch(prefix -> covers(prefix, ARTEMIS_DESTINATION)));
    }

    /** Includes their serializable superclasses. */
    private static boolean isOwnDestination(Class<?> type) {
        return !type.isInterface()
                && Serializable.class.isAssignableFrom(type)
                && Stream.of(
                                RepriseQueue.class,
                                RepriseTopic.class,
                                RepriseTemporaryQueue.class,
                                RepriseTemporaryTopic.class)
                        .anyMatch(type::isAssignableFrom);
    }

    ObjectInputFilter filter() {
        ObjectInputFilter allowListFilter = info -> {
            Class<?> type = info.serialClass();
            if (type == null) {
                return ObjectInputFilter.Status.UNDECIDED;
            }
            return allows(type) ? ObjectInputFilter.Status.ALLOWED : ObjectInputFilter.Status.REJECTED;
        };
        ObjectInputFilter jvmFilter = ObjectInputFilter.Config.getSerialFilter();
        return jvmFilter == null ? allowListFilter : ObjectInputFilter.merge(jvmFilter, allowListFilter);
    }

    private static boolean covers(String prefix, String name) {
        return name.startsWith(prefix)
                && (name.length() == prefix.length() || ".$".indexOf(name.charAt(prefix.length())) >= 0);
    }
}
