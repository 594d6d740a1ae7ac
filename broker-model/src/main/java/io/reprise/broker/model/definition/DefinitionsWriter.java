package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Converts definitions to a document. Equal definitions always give the same document. Only settings that differ from
 * their defaults are written, in declaration order, and {@code closed}, whose omission would leave a VPN as it is. Stateless.
 */
public final class DefinitionsWriter {
    private DefinitionsWriter() {}

    /** Returns the document as plain Java values: Boolean, Long, String, and lists and maps of these. */
    public static Map<String, Object> toMap(Definitions definitions) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put(DefinitionNames.VERSION, Definitions.VERSION);
        List<Map<String, Object>> vpns =
                definitions.vpns().stream().map(DefinitionsWriter::vpn).toList();
        if (vpns.toString().contains(DefinitionExpressions.START)) {
            document.put(DefinitionNames.EXPRESSIONS, false);
        }
        document.put(DefinitionNames.VPNS, vpns);
        return document;
    }

    private static Map<String, Object> vpn(VpnDefinition vpn) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(DefinitionNames.VPN_NAME, vpn.name());
        json.put(VpnAttributes.CLOSED.name(), vpn.settings().closed());
        putNonDefaults(json, vpn.settings().values(), VpnSettings.DEFAULTS.values());
        for (EndpointKind kind : EndpointKind.values()) {
            List<Map<String, Object>> ofKind = vpn.endpoints().stream()
                    .filter(endpoint -> endpoint.kind() == kind)
                    .map(endpoint -> endpoint(endpoint, RetryDefaults.of(vpn.settings())))
                    .toList();
            putIfNotEmpty(json, DefinitionNames.collection(kind), ofKind);
        }
        putIfNotEmpty(
                json,
                DefinitionNames.REPLAY_LOGS,
                vpn.replayLogs().stream().map(DefinitionsWriter::replayLog).toList());
        Map<ParentAndKind, List<ObjectDefinition>> objects = vpn.objects().stream()
                .collect(Collectors.groupingBy(object ->
                        new ParentAndKind(object.name().parent(), object.name().kind())));
        for (ObjectKind kind : ObjectKind.values()) {
            if (kind.parent().isEmpty()) {
                putIfNotEmpty(json, kind.collection(), objects(objects, kind, ""));
            }
        }
        return json;
    }

    private record ParentAndKind(String parent, ObjectKind kind) {}

    private static List<Map<String, Object>> objects(
            Map<ParentAndKind, List<ObjectDefinition>> all, ObjectKind kind, String parent) {
        List<Map<String, Object>> list = new ArrayList<>();
        for (ObjectDefinition object : all.getOrDefault(new ParentAndKind(parent, kind), List.of())) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put(kind.nameAttribute(), object.name().name());
            putNonDefaults(json, object.values(), kind.attributes().defaults());
            for (ObjectKind child : kind.children()) {
                putIfNotEmpty(
                        json,
                        child.collection(),
                        objects(all, child, object.name().name()));
            }
            list.add(json);
        }
        return list;
    }

    private static Map<String, Object> endpoint(EndpointDefinition endpoint, RetryDefaults defaults) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(DefinitionNames.nameAttribute(endpoint.kind()), endpoint.name());
        putNonDefaults(
                json,
                endpoint.settings().values(),
                EndpointSettings.defaults(endpoint.kind()).values());
        // A built-in value is written too where an import would replace it with the VPN's default.
        putNonDefaults(
                json,
                endpoint.settings().values(),
                defaults.initialSettings(endpoint.kind(), endpoint.name()).values());
        putIfNotEmpty(
                json, DefinitionNames.SUBSCRIPTIONS, filters(endpoint.subscriptions(), DefinitionNames.SUBSCRIPTION));
        return json;
    }

    private static Map<String, Object> replayLog(ReplayLogDefinition log) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(DefinitionNames.REPLAY_LOG_NAME, log.name());
        putNonDefaults(json, log.settings().values(), ReplayLogSettings.DEFAULTS.values());
        putIfNotEmpty(json, DefinitionNames.TOPIC_FILTERS, filters(log.filters(), DefinitionNames.TOPIC_FILTER));
        return json;
    }

    private static List<Map<String, Object>> filters(List<TopicFilter> filters, String attribute) {
        return filters.stream()
                .map(filter -> Map.<String, Object>of(attribute, filter.text()))
                .toList();
    }

    private static void putNonDefaults(Map<String, Object> json, AttributeValues values, AttributeValues defaults) {
        Map<String, Object> defaultValues = defaults.toMap();
        values.toMap().forEach((name, value) -> {
            if (!value.equals(defaultValues.get(name))) {
                json.put(name, value);
            }
        });
    }

    private static void putIfNotEmpty(Map<String, Object> json, String name, List<Map<String, Object>> list) {
        if (!list.isEmpty()) {
            json.put(name, list);
        }
    }
}
