package io.reprise.broker.model.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The SEMP v2 attributes that Reprise accepts only at values that change nothing, from {@code semp-defaults.properties}. */
public final class SempDefaults {
    private static final String ABSENT = "absent";
    private static final Pattern WRITE_ONLY = Pattern.compile("(?i)password|secret|certContent");
    private static final Pattern THRESHOLD = Pattern.compile("(\\w+)=(\\d+)");
    private static final Set<Set<String>> THRESHOLD_MEMBERS =
            Set.of(Set.of("clearPercent", "setPercent"), Set.of("clearValue", "setValue"));
    private static final String ANY_NUMBER = "any number";
    private static final Properties TABLE = load();

    private SempDefaults() {}

    /** Returns a new attribute list that already accepts the file's attributes for this kind of object. */
    public static AttributeList listFor(String objectType) {
        AttributeList list = new AttributeList(objectType);
        of(objectType).forEach(list::declareForeign);
        return list;
    }

    /** Returns the attributes that SEMP includes when the object is read, as JSON values. */
    public static Map<String, Object> readable(String objectType) {
        Map<String, Object> values = new LinkedHashMap<>();
        of(objectType).forEach((name, text) -> {
            if (!text.equals(ABSENT) && !WRITE_ONLY.matcher(name).find()) {
                values.put(name, json(choices(text).get(0)));
            }
        });
        return values;
    }

    static boolean matches(String accepted, @Nullable Object json) {
        if (accepted.startsWith("{")) {
            return json instanceof Map<?, ?> threshold
                    && THRESHOLD_MEMBERS.stream().anyMatch(members -> members.containsAll(threshold.keySet()))
                    && threshold.values().stream().allMatch(Number.class::isInstance);
        }
        return !accepted.equals(ABSENT)
                && choices(accepted).stream()
                        .anyMatch(choice -> choice.equals(ANY_NUMBER)
                                ? json instanceof Number
                                : choice.equals(String.valueOf(json)));
    }

    private static List<String> choices(String accepted) {
        return List.of(accepted.split("\\|", -1));
    }

    private static Map<String, String> of(String objectType) {
        String prefix = objectType.toLowerCase(Locale.ROOT).replace(' ', '_') + ".";
        Map<String, String> defaults = new TreeMap<>();
        TABLE.forEach((key, value) -> {
            if (key.toString().startsWith(prefix)) {
                defaults.put(key.toString().substring(prefix.length()), value.toString());
            }
        });
        return defaults;
    }

    private static Object json(String text) {
        if (text.startsWith("{")) {
            return THRESHOLD
                    .matcher(text)
                    .results()
                    .collect(Collectors.toMap(member -> member.group(1), member -> Long.valueOf(member.group(2))));
        }
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return text.matches("-?\\d+") ? Long.valueOf(text) : text;
    }

    private static Properties load() {
        try (InputStream in = SempDefaults.class.getResourceAsStream("semp-defaults.properties")) {
            Properties table = new Properties();
            table.load(Objects.requireNonNull(in, "semp-defaults.properties"));
            return table;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
