package io.reprise.broker.cli.migrate;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves WildFly's expressions, such as {@code ${name,env.NAME:default}}. Not thread-safe. */
final class Expressions {
    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^{}]*)}");
    private static final int MAX_STEPS = 100;

    private final Map<String, String> given;
    private final Function<String, Optional<String>> environment;
    private final Map<String, String> declared = new HashMap<>();

    /** @param given the properties from the command line */
    Expressions(Map<String, String> given, Function<String, Optional<String>> environment) {
        this.given = given;
        this.environment = environment;
    }

    /** As in WildFly, the configuration's property replaces that of the command line, and its value can refer to that one. */
    void declare(String name, String value) {
        try {
            declared.put(name, resolve("", value));
        } catch (UnreadableInputException unresolved) {
            // This is an error only if a check uses the property.
            declared.put(name, value);
        }
    }

    /** Throws if an expression has no value, because a guess could hide a problem. */
    String resolve(String file, String text) {
        String result = text;
        for (int step = 0; step < MAX_STEPS; step++) {
            Matcher expression = INNERMOST.matcher(result);
            if (!expression.find()) {
                return result;
            }
            result = result.substring(0, expression.start())
                    + value(file, expression.group(1))
                    + result.substring(expression.end());
        }
        throw new UnreadableInputException(file, "the expression " + text + " refers to itself");
    }

    private String value(String file, String expression) {
        String[] namesAndDefault = expression.split(":", 2);
        List<String> names =
                Stream.of(namesAndDefault[0].split(",", -1)).map(String::strip).toList();
        return names.stream()
                .flatMap(name -> lookUp(name).stream())
                .findFirst()
                .or(() -> Stream.of(namesAndDefault).skip(1).findFirst())
                .orElseThrow(() -> new UnreadableInputException(
                        file, "${" + expression + "} has no value. Give it with -D" + names.get(0) + "=VALUE"));
    }

    /** WildFly also looks for a property in the environment, in upper case and with underscores. */
    private Optional<String> lookUp(String name) {
        return Optional.ofNullable(declared.getOrDefault(name, given.get(name)))
                .or(() -> environment.apply(
                        name.startsWith("env.")
                                ? name.substring("env.".length())
                                : name.replaceAll("\\W", "_").toUpperCase(Locale.ROOT)));
    }
}
