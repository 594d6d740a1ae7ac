package io.reprise.broker.web.openapi;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One concrete path of a JAX-RS path template. A variable with a fixed set of values is replaced by one of them. Any
 * other variable is named after the object that it identifies, e.g. {@code
 * SEMP/v2/config/msgVpns/{msgVpnName}/queues/{queueName}}.
 *
 * @param choices the chosen value of each replaced variable
 */
record PathVariant(String path, Map<String, String> choices) {
    private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)(?::([^{}]*))?}");
    private static final Pattern ALTERNATIVES = Pattern.compile("\\w+(\\|\\w+)+");

    /**
     * Returns all variants of a template.
     *
     * @param allowedValues the values of variables for which the template lists none
     */
    static List<PathVariant> of(String template, Map<String, List<String>> allowedValues) {
        List<PathVariant> variants = List.of(new PathVariant(template, Map.of()));
        for (Matcher variable = VARIABLE.matcher(template); variable.find(); ) {
            List<String> alternatives = alternatives(variable, allowedValues);
            if (!alternatives.isEmpty()) {
                variants = expand(variants, variable.group(1), variable.group(), alternatives);
            }
        }
        return variants.stream().map(PathVariant::withNamedParameters).toList();
    }

    private static List<String> alternatives(Matcher variable, Map<String, List<String>> allowedValues) {
        String pattern = variable.group(2);
        if (pattern != null && ALTERNATIVES.matcher(pattern).matches()) {
            return List.of(pattern.split("\\|"));
        }
        return allowedValues.getOrDefault(variable.group(1), List.of());
    }

    private static List<PathVariant> expand(
            List<PathVariant> variants, String variable, String text, List<String> alternatives) {
        List<PathVariant> result = new ArrayList<>();
        for (PathVariant variant : variants) {
            for (String value : alternatives) {
                Map<String, String> choices = new LinkedHashMap<>(variant.choices);
                choices.put(variable, value);
                result.add(new PathVariant(variant.path.replace(text, value), choices));
            }
        }
        return result;
    }

    private PathVariant withNamedParameters() {
        List<String> segments = new ArrayList<>();
        String previous = "";
        for (String segment : path.split("/")) {
            Matcher variable = VARIABLE.matcher(segment);
            segments.add(
                    variable.matches()
                            ? "{" + Segment.after(previous, variable.group(1)).parameter() + "}"
                            : segment);
            previous = segment;
        }
        return new PathVariant(String.join("/", segments), choices);
    }

    List<Segment> parameters() {
        List<Segment> parameters = new ArrayList<>();
        String previous = "";
        for (String segment : path.split("/")) {
            if (segment.startsWith("{")) {
                parameters.add(Segment.after(previous, segment.substring(1, segment.length() - 1)));
            }
            previous = segment;
        }
        return parameters;
    }
}
