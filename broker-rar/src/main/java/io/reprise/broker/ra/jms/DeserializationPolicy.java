package io.reprise.broker.ra.jms;

import io.reprise.broker.ra.artemis.ClassLists;
import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides which classes an ObjectMessage may deserialize. Each of the two lists comes from the bean or factory itself, or else from the
 * factories behind it, or else from Artemis's system properties. A denial wins. Otherwise strings and boxed types are always allowed. The JVM's
 * filter ({@code jdk.serialFilter}) also applies. Thread-safe.
 *
 * @param factories read for each object. A class must pass the lists of each
 */
public record DeserializationPolicy(ClassLists own, Supplier<List<ClassLists>> factories) {
    /** Has no lists but those of the system properties. */
    public static final DeserializationPolicy DEFAULT = new DeserializationPolicy(ClassLists.NONE, List::of);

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

    /** Returns the lists that apply now; at least one pair. */
    public List<ClassLists> effective() {
        List<ClassLists> inherited = factories.get().stream()
                .filter(lists -> !lists.equals(ClassLists.NONE))
                .toList();
        ClassLists system = ClassLists.ofSystem();
        return (inherited.isEmpty() ? Stream.of(own) : inherited.stream().map(own::orElse))
                .map(lists -> lists.orElse(system))
                .toList();
    }

    private static boolean admits(ClassLists lists, Class<?> type) {
        if (type.isArray()) {
            return admits(lists, type.getComponentType());
        }
        String name = type.getName();
        return type.isPrimitive()
                || (!lists.denies(name)
                        && (lists.allows(name)
                                || ALWAYS_ALLOWED.contains(name)
                                || (isOwnDestination(type) && lists.allows(ARTEMIS_DESTINATION))));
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
        List<ClassLists> all = effective();
        ObjectInputFilter listFilter = info -> {
            Class<?> type = info.serialClass();
            // A check with a length concerns the size of an array: one whose class has passed, or a collection's own
            // storage.
            if (type == null || info.arrayLength() >= 0) {
                return ObjectInputFilter.Status.UNDECIDED;
            }
            return all.stream().allMatch(lists -> admits(lists, type))
                    ? ObjectInputFilter.Status.ALLOWED
                    : ObjectInputFilter.Status.REJECTED;
        };
        ObjectInputFilter jvmFilter = ObjectInputFilter.Config.getSerialFilter();
        return jvmFilter == null ? listFilter : ObjectInputFilter.merge(jvmFilter, listFilter);
    }
}
