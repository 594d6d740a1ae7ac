package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.json.Utf16Files;
import io.reprise.broker.model.management.ReplayLogName;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Parses a definitions document with the same strict rules as the management API. Omitted attributes get their
 * defaults. It reports all problems except invalid VPN names, which are checked when a VPN is created. An instance is
 * used once, by one thread.
 */
public final class DefinitionsReader {
    private static final List<Object> VERSIONS = List.of(Definitions.FIRST_VERSION, Definitions.VERSION);

    private final List<DefinitionProblem> problems = new ArrayList<>();
    private final Map<Object, Map<String, @Nullable Object>> named = new HashMap<>();

    private DefinitionsReader() {}

    /**
     * Parses a document from JSON in UTF-8 or UTF-16.
     *
     * @param source describes the input in error messages
     * @throws BrokerException {@code PARSE_ERROR} if the input is not a JSON object
     */
    public static DefinitionsDocument read(byte[] json, String source) {
        return read(json, source, bytes -> {});
    }

    /** Like {@link #read(byte[], String)}, but reports the heap that each parsed value takes. */
    public static DefinitionsDocument read(byte[] json, String source, IntConsumer heapBytes) {
        byte[] utf8 = Utf16Files.toUtf8(json, source);
        return read(StrictJson.toMap(StrictJson.parse(utf8, source, heapBytes)));
    }

    /** Reads a document from plain Java values: Boolean, Number, String, null, and lists and maps of these. */
    public static DefinitionsDocument read(Map<String, ? extends @Nullable Object> json) {
        return new DefinitionsReader().readDocument(json);
    }

    private DefinitionsDocument readDocument(Map<String, ? extends @Nullable Object> json) {
        DefinitionEntry root = new DefinitionEntry("definitions", json, problems);
        Object version = root.take(DefinitionNames.VERSION);
        if (version == null) {
            root.addProblem(ErrorCode.MISSING_PARAMETER, DefinitionNames.VERSION + " is missing");
        } else if (!VERSIONS.contains(version)) {
            root.addProblem(
                    ErrorCode.NOT_SUPPORTED,
                    DefinitionNames.VERSION + " = " + version + "; allowed: " + Definitions.FIRST_VERSION + " or "
                            + Definitions.VERSION + ErrorText.quotesHint(version, VERSIONS::contains));
        }
        Object expressions = root.take(DefinitionNames.EXPRESSIONS);
        if (expressions != null && !expressions.equals(false)) {
            root.addProblem(
                    ErrorCode.INVALID_PARAMETER,
                    DefinitionNames.EXPRESSIONS + " = " + ErrorText.value(DefinitionNames.EXPRESSIONS, expressions)
                            + "; allowed: false, or true in a file that the reprise command or the start-up reads");
        }
        List<VpnDefinition> vpns = new ArrayList<>();
        for (DefinitionEntry entry : root.takeList(DefinitionNames.VPNS)) {
            String name = entry.takeName(DefinitionNames.VPN_NAME, anyText -> {});
            if (name != null) {
                addIfPresent(vpns, vpn(entry.withLocation("VPN '" + name + "'"), name));
            }
        }
        root.rejectUnknownAttributes();
        vpns.sort(Comparator.comparing(VpnDefinition::name));
        NamedSettings settings = new NamedSettings(named, Objects.equals(version, Definitions.FIRST_VERSION));
        vpns.replaceAll(vpn -> settings.withDefaultsOf(vpn.settings(), vpn));
        return new DefinitionsDocument(new Definitions(List.copyOf(vpns)), List.copyOf(problems), settings);
    }

    private static <T> void addIfPresent(List<T> to, @Nullable T item) {
        if (item != null) {
            to.add(item);
        }
    }

    private void register(DefinitionEntry entry, Object key) {
        if (named.putIfAbsent(key, entry.remaining()) != null) {
            entry.addProblem(ErrorCode.INVALID_PARAMETER, "it is defined twice; allowed: once");
        }
    }

    private @Nullable VpnDefinition vpn(DefinitionEntry entry, String name) {
        register(entry, name);
        List<EndpointDefinition> endpoints = new ArrayList<>();
        for (EndpointKind kind : EndpointKind.values()) {
            entry.takeList(DefinitionNames.collection(kind))
                    .forEach(each -> addIfPresent(endpoints, readEndpoint(each, kind, name)));
        }
        endpoints.sort(Comparator.comparing(EndpointDefinition::kind).thenComparing(EndpointDefinition::name));
        List<ReplayLogDefinition> logs = new ArrayList<>();
        entry.takeList(DefinitionNames.REPLAY_LOGS).forEach(each -> addIfPresent(logs, readReplayLog(each, name)));
        List<ObjectDefinition> objects = new ArrayList<>();
        for (ObjectKind kind : ObjectKind.values()) {
            if (kind.parent().isEmpty()) {
                entry.takeList(kind.collection()).forEach(each -> readObject(each, name, kind, "", objects));
            }
        }
        objects.sort(Comparator.comparing(ObjectDefinition::name));
        VpnSettings settings = entry.takeSettings(VpnSettings.DEFAULTS::with);
        return settings == null || !entry.isValid()
                ? null
                : new VpnDefinition(name, settings, List.copyOf(endpoints), List.copyOf(logs), List.copyOf(objects));
    }

    private @Nullable EndpointDefinition readEndpoint(DefinitionEntry unnamedEntry, EndpointKind kind, String vpn) {
        String name =
                unnamedEntry.takeName(DefinitionNames.nameAttribute(kind), text -> requireEndpointName(kind, text));
        if (name == null) {
            return null;
        }
        DefinitionEntry entry = unnamedEntry.withLocation(kind.text() + " '" + name + "' of VPN '" + vpn + "'");
        register(entry, NamedSettings.key(vpn, kind, name));
        List<TopicFilter> filters = readFilters(entry, DefinitionNames.SUBSCRIPTIONS, DefinitionNames.SUBSCRIPTION);
        EndpointSettings settings = entry.takeSettings(EndpointSettings.defaults(kind)::with);
        return settings == null || !entry.isValid() ? null : new EndpointDefinition(kind, name, settings, filters);
    }

    /** Rejects reserved names, except that of the default dead message queue, which always exists. */
    private static void requireEndpointName(EndpointKind kind, String text) {
        if (kind != EndpointKind.QUEUE || !text.equals(EndpointName.DEAD_MESSAGE_QUEUE.text())) {
            EndpointName.ofNew(text);
        }
        if (kind == EndpointKind.QUEUE && text.equals(EndpointName.UNDELIVERED)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "endpoint name '" + text + "'",
                    "an alias of the dead message queue",
                    "'" + EndpointName.DEAD_MESSAGE_QUEUE.text() + "'");
        }
    }

    private List<TopicFilter> readFilters(DefinitionEntry entry, String list, String attribute) {
        TreeSet<TopicFilter> filters = new TreeSet<>();
        for (DefinitionEntry each : entry.takeList(list)) {
            String text = each.takeName(attribute, TopicFilter::of);
            each.rejectUnknownAttributes();
            if (text != null && !filters.add(TopicFilter.of(text))) {
                entry.addProblem(
                        ErrorCode.INVALID_PARAMETER, attribute + " '" + text + "' is defined twice; allowed: once");
            }
        }
        return List.copyOf(filters);
    }

    private @Nullable ReplayLogDefinition readReplayLog(DefinitionEntry unnamedEntry, String vpn) {
        String name = unnamedEntry.takeName(DefinitionNames.REPLAY_LOG_NAME, ReplayLogName::of);
        if (name == null) {
            return null;
        }
        DefinitionEntry entry = unnamedEntry.withLocation("replay log '" + name + "' of VPN '" + vpn + "'");
        register(entry, NamedSettings.key(vpn, DefinitionNames.REPLAY_LOGS, name));
        List<TopicFilter> filters = readFilters(entry, DefinitionNames.TOPIC_FILTERS, DefinitionNames.TOPIC_FILTER);
        ReplayLogSettings settings = entry.takeSettings(ReplayLogSettings.DEFAULTS::with);
        return settings == null || !entry.isValid() ? null : new ReplayLogDefinition(name, settings, filters);
    }

    private void readObject(
            DefinitionEntry unnamedEntry, String vpn, ObjectKind kind, String parent, List<ObjectDefinition> objects) {
        String text = unnamedEntry.takeName(kind.nameAttribute(), kind::checkName);
        if (text == null) {
            return;
        }
        ObjectName name = new ObjectName(kind, parent, text);
        DefinitionEntry entry = unnamedEntry.withLocation(name.label() + " of VPN '" + vpn + "'");
        register(entry, NamedSettings.key(vpn, kind, name));
        if (!kind.syntaxAttribute().isEmpty()) {
            Object syntax = entry.take(kind.syntaxAttribute());
            if (syntax != null && !syntax.equals(ObjectKind.SYNTAX)) {
                entry.addProblem(
                        ErrorCode.INVALID_PARAMETER,
                        kind.syntaxAttribute() + " = " + syntax + "; allowed: " + ObjectKind.SYNTAX);
            }
        }
        for (ObjectKind child : kind.children()) {
            entry.takeList(child.collection()).forEach(each -> readObject(each, vpn, child, text, objects));
        }
        AttributeValues values = entry.takeSettings(kind.attributes().defaults()::with);
        if (values != null && entry.isValid()) {
            objects.add(new ObjectDefinition(name, values));
        }
    }
}
