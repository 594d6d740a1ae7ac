package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.json.Utf16Files;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.server.ServerExpressions;
import io.reprise.broker.model.settings.Attribute;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves WildFly's expressions in a definitions file, from this JVM's environment and system properties. It must never see a document that
 * came over the network. Text may mean itself, so it is resolved only if the file asks for that; see docs/definitions.md. Immutable.
 */
public final class DefinitionExpressions {
    static final String START = "${";

    /** The numbers, flags and choices, by name. */
    private static final Map<String, Attribute<?>> NOT_TEXT = Stream.of(
                    Stream.of(VpnAttributes.ALL, ReplayLogAttributes.ALL),
                    Stream.of(EndpointKind.values())
                            .map(kind ->
                                    EndpointSettings.defaults(kind).values().declaration()),
                    Stream.of(ObjectKind.values()).map(ObjectKind::attributes))
            .flatMap(lists -> lists)
            .flatMap(list -> list.all().stream())
            .filter(attribute -> !(attribute.defaultValue() instanceof String))
            .collect(Collectors.toMap(Attribute::name, attribute -> attribute, (first, same) -> first));

    private final String source;

    /** Whether text is resolved; null if the file does not say. */
    private final @Nullable Boolean inText;

    private DefinitionExpressions(String source, @Nullable Boolean inText) {
        this.source = source;
        this.inText = inText;
    }

    /**
     * Returns the document that a file stands for here, as JSON.
     *
     * @param source describes the file in error messages
     * @throws BrokerException if the file is not a JSON object, an expression has no value, or text may or may not be one
     */
    public static byte[] resolve(byte[] file, String source) {
        Map<String, @Nullable Object> written =
                StrictJson.toMap(StrictJson.parse(Utf16Files.toUtf8(file, source), source));
        Boolean inText = written.get(DefinitionNames.EXPRESSIONS) instanceof Boolean stated ? stated : null;
        if (inText == null && !Objects.equals(written.get(DefinitionNames.VERSION), Definitions.VERSION)) {
            inText = false; // The releases 1.x took all text as it is.
        }
        Map<String, @Nullable Object> resolved = new DefinitionExpressions(source, inText).resolveObject(written);
        resolved.remove(DefinitionNames.EXPRESSIONS, true);
        return resolved.equals(written)
                ? file
                : StrictJson.writeObject(resolved).getBytes(StandardCharsets.UTF_8);
    }

    private Map<String, @Nullable Object> resolveObject(Map<?, ?> object) {
        Map<String, @Nullable Object> resolved = new LinkedHashMap<>();
        object.forEach((name, value) -> resolved.put((String) name, resolveValue((String) name, value)));
        return resolved;
    }

    private @Nullable Object resolveValue(String name, @Nullable Object value) {
        if (value instanceof Map<?, ?> object) {
            return resolveObject(object);
        }
        if (value instanceof List<?> list) {
            List<@Nullable Object> resolved = new ArrayList<>();
            list.forEach(item -> resolved.add(resolveValue(name, item)));
            return resolved;
        }
        return value instanceof String text && text.contains(START) ? resolveString(name, text) : value;
    }

    private Object resolveString(String name, String text) {
        Attribute<?> attribute = NOT_TEXT.get(name);
        if (attribute != null) {
            return literal(attribute, text, evaluate(name, text).strip());
        }
        if (inText == null) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    source + ": the text of " + name + " contains " + START + ". Beside " + DefinitionNames.VERSION
                            + ", add \"expressions\": true to resolve such text, or false to keep it as it is");
        }
        return inText ? evaluate(name, text) : text;
    }

    private String evaluate(String name, String expression) {
        try {
            return ServerExpressions.resolve(expression);
        } catch (IllegalStateException unresolved) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    source + ": " + name + ": " + unresolved.getMessage()
                            + ". Give it a value or a default, or write $$ for a dollar sign",
                    unresolved);
        }
    }

    /** The import checks the range, and can then name the object. */
    private Object literal(Attribute<?> attribute, String expression, String value) {
        if (attribute.defaultValue() instanceof Boolean && value.matches("(?i)true|false")) {
            return Boolean.valueOf(value);
        }
        if (attribute.defaultValue() instanceof Number && value.matches("-?[0-9]{1,18}")) {
            return Long.valueOf(value);
        }
        if (attribute.read(value) == null) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    source + ": " + attribute.name() + " = " + expression,
                    "'" + value + "'",
                    attribute.allowed());
        }
        return value;
    }
}
