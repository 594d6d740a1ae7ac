package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.ReplayLogDefinition;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds what is valid in the changes of an import, but probably not what was meant. Used for one VPN. */
public final class ImportWarnings {
    private static final Pattern HIDDEN_SPACE = Pattern.compile("^ | \\z|[\\p{Z}\\p{Cc}\\p{Cf}&&[^ ]]");

    /** By setting, the one that must not be false or 0 for it to have an effect. */
    private static final Map<String, String> REQUIRED = Map.of(
            "maxTtl",
            "respectTtlEnabled",
            "defaultTtl",
            "respectTtlEnabled",
            "expiryMsgQueue",
            "respectTtlEnabled",
            "redeliveryDelayInitialInterval",
            "redeliveryDelayEnabled",
            "redeliveryDelayMaxInterval",
            "redeliveryDelayEnabled",
            "redeliveryDelayMultiplier",
            "redeliveryDelayEnabled",
            "rejectLowPriorityMsgLimit",
            "rejectLowPriorityMsgEnabled",
            "msgHistoryExpireTime",
            "maxMsgHistoryUsage");

    private static final Set<Object> OFF = Set.of(false, 0L);

    private final VpnDefinition vpn;
    private final Set<List<String>> written = new HashSet<>();
    private final List<String> warnings = new ArrayList<>();

    private ImportWarnings(VpnDefinition vpn) {
        this.vpn = vpn;
    }

    public static List<String> of(VpnDefinition vpn, List<PlannedChange> changes) {
        ImportWarnings check = new ImportWarnings(vpn);
        changes.forEach(check::checkChange);
        if (check.isWritten(DefinitionNames.VPNS, vpn.name())) {
            check.checkEffects("the settings", vpn.settings().values(), VpnSettings.DEFAULTS.values());
        }
        vpn.endpoints().stream()
                .filter(each -> check.isWritten(DefinitionNames.collection(each.kind()), each.name()))
                .forEach(check::checkEndpoint);
        vpn.replayLogs().stream()
                .filter(each -> check.isWritten(DefinitionNames.REPLAY_LOGS, each.name()))
                .forEach(check::checkLog);
        return check.warnings;
    }

    private boolean isWritten(String collection, String name) {
        return written.contains(List.of(collection, name));
    }

    private void checkChange(PlannedChange change) {
        if (change.action() == PlannedAction.CREATE || change.action() == PlannedAction.CHANGE) {
            written.add(List.of(change.collection(), change.name()));
        }
        if (change.action() == PlannedAction.DELETE
                && change.collection().equals(ObjectKind.CLIENT_USERNAME.collection())) {
            add(
                    "client username '" + change.name() + "'",
                    "If a role gives the user access to the VPN, the ACL profile default then applies. Disable it to shut the user out.");
        }
        if (change.action() == PlannedAction.CREATE) {
            boolean isFilter = List.of(DefinitionNames.SUBSCRIPTIONS, DefinitionNames.TOPIC_FILTERS)
                    .contains(change.collection());
            Optional<String> ofFilter = isFilter ? TopicFilter.of(change.name()).warning() : Optional.empty();
            ofFilter.or(() -> hiddenSpace(change.name()))
                    .ifPresent(text ->
                            add(change.owner().isEmpty() ? change.collection() : "'" + change.owner() + "'", text));
        }
    }

    private static Optional<String> hiddenSpace(String name) {
        return HIDDEN_SPACE
                .matcher(name)
                .results()
                .findFirst()
                .map(found -> "The name '%s' has outer or invisible white space (U+%04X), which clients must give too."
                        .formatted(name, found.group().codePointAt(0)));
    }

    private void checkEndpoint(EndpointDefinition endpoint) {
        String label = EndpointConfig.label(endpoint.kind(), endpoint.name());
        EndpointSettings settings = endpoint.settings();
        settings.quotaWarning().ifPresent(text -> add(label, text));
        checkEffects(
                label,
                settings.values(),
                RetryDefaults.of(vpn.settings())
                        .initialSettings(endpoint.kind(), endpoint.name())
                        .values());
    }

    private void checkLog(ReplayLogDefinition log) {
        String label = ReplayLogConfig.label(log.name());
        if (!log.settings().ingressEnabled()) {
            add(label, "It records nothing, because ingressEnabled is false.");
        }
        if (!log.filters().isEmpty() && !log.settings().topicFilterEnabled()) {
            add(label, "Its filters have no effect without topicFilterEnabled.");
        }
    }

    private void checkEffects(String label, AttributeValues values, AttributeValues initial) {
        Map<String, Object> given = values.toMap();
        Map<String, Object> defaults = values.declaration().defaults().toMap();
        for (AttributeChange change : ImportPlanBuilder.differences(initial, values)) {
            String name = change.name();
            String required = REQUIRED.get(name);
            if (required != null
                    && !Objects.equals(given.get(name), defaults.get(name))
                    && OFF.contains(given.get(required))) {
                add(label, name + " has no effect without " + required + ".");
            }
        }
    }

    private void add(String label, String text) {
        warnings.add(label + " of VPN '" + vpn.name() + "': " + text);
    }
}
