package io.reprise.broker.ra.artemis;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The classes that one place allows and denies in an ObjectMessage. An entry is a class, a package with its subpackages, or {@code *}. Immutable.
 *
 * @param allowed absent if the place has no such list
 */
public record ClassLists(Optional<List<String>> allowed, Optional<List<String>> denied) {
    public static final ClassLists NONE = of(null, null);

    private static final String PROPERTY = "org.apache.activemq.artemis.jms.deserialization.";

    /** Parses comma-separated entries. Null stands for no list. */
    public static ClassLists of(@Nullable String allowed, @Nullable String denied) {
        return new ClassLists(
                Optional.ofNullable(allowed).map(ClassLists::entries),
                Optional.ofNullable(denied).map(ClassLists::entries));
    }

    /** Like {@link #of}, but a text without entries stands for no list, as on Artemis. */
    static ClassLists ofArtemis(String allowed, String denied) {
        return of(entries(allowed).isEmpty() ? null : allowed, entries(denied).isEmpty() ? null : denied);
    }

    /** Reads Artemis's system properties. Each list has two names, whose entries add up. */
    public static ClassLists ofSystem() {
        return ofArtemis(
                property("allowlist") + "," + property("whitelist"),
                property("denylist") + "," + property("blacklist"));
    }

    private static String property(String name) {
        return System.getProperty(PROPERTY + name, "");
    }

    private static List<String> entries(String text) {
        return Arrays.stream(text.split("[,\\s]+", -1))
                .filter(entry -> !entry.isEmpty())
                .map(ClassLists::canonical)
                .toList();
    }

    /** A nested class may be written with a dot or a dollar sign. */
    private static String canonical(String name) {
        return name.replace('$', '.');
    }

    /** Takes each list that this place lacks from a more general one. */
    public ClassLists orElse(ClassLists general) {
        return new ClassLists(allowed.or(general::allowed), denied.or(general::denied));
    }

    public boolean allows(String className) {
        return allowed.map(list -> covers(list, className)).orElse(true);
    }

    public boolean denies(String className) {
        return denied.map(list -> covers(list, className)).orElse(false);
    }

    private static boolean covers(List<String> list, String className) {
        String name = canonical(className);
        return list.stream().anyMatch(entry -> entry.equals("*") || name.equals(entry) || name.startsWith(entry + "."));
    }
}
