package io.reprise.broker.model.definition;

import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The settings that a document spells out for each object, which are the only ones that {@link OnConflict#MERGE} changes. Immutable. */
public final class NamedSettings {
    static final NamedSettings ALL = new NamedSettings(Map.of(), false);

    /** An object without an entry names all its settings. The values may be secrets. */
    private final Map<Object, Map<String, @Nullable Object>> byObject;

    private final boolean omitsFormerDefaults;

    NamedSettings(Map<Object, Map<String, @Nullable Object>> byObject, boolean omitsFormerDefaults) {
        this.byObject = Map.copyOf(byObject);
        this.omitsFormerDefaults = omitsFormerDefaults;
    }

    /** Identifies an object of a VPN; the VPN's own key is its name. */
    static Object key(String vpn, Object kind, Object name) {
        return List.of(vpn, kind, name);
    }

    /** Returns the document's VPN, in which each existing object has its current values for the settings that are not named. */
    public VpnDefinition merge(VpnDefinition wanted, VpnDefinition current) {
        String vpn = wanted.name();
        Map<String, @Nullable Object> own = byObject.get(vpn);
        VpnSettings settings =
                own == null ? wanted.settings() : current.settings().with(own);
        return new VpnDefinition(
                vpn,
                settings,
                merge(
                        withDefaultsOf(settings, wanted).endpoints(),
                        current.endpoints(),
                        each -> key(vpn, each.kind(), each.name()),
                        (each, old, named) -> new EndpointDefinition(
                                each.kind(), each.name(), old.settings().with(named), each.subscriptions())),
                merge(
                        wanted.replayLogs(),
                        current.replayLogs(),
                        each -> key(vpn, DefinitionNames.REPLAY_LOGS, each.name()),
                        (each, old, named) -> new ReplayLogDefinition(
                                each.name(), old.settings().with(named), each.filters())),
                merge(
                        wanted.objects(),
                        current.objects(),
                        each -> key(vpn, each.name().kind(), each.name()),
                        (each, old, named) ->
                                new ObjectDefinition(each.name(), old.values().with(named))));
    }

    /** Returns the document's VPN, in which each endpoint has the retry defaults of the given settings where it names no value. */
    public VpnDefinition withDefaultsOf(VpnSettings settings, VpnDefinition wanted) {
        RetryDefaults defaults = RetryDefaults.of(settings);
        List<EndpointDefinition> endpoints = new ArrayList<>();
        for (EndpointDefinition each : wanted.endpoints()) {
            Map<String, @Nullable Object> named = byObject.get(key(wanted.name(), each.kind(), each.name()));
            endpoints.add(
                    named == null
                            ? each
                            : new EndpointDefinition(
                                    each.kind(),
                                    each.name(),
                                    defaults.initialSettings(each.kind(), each.name())
                                            .with(named),
                                    each.subscriptions()));
        }
        return new VpnDefinition(
                wanted.name(), wanted.settings(), List.copyOf(endpoints), wanted.replayLogs(), wanted.objects());
    }

    /**
     * Returns the document's VPN as it applies to an existing one. A document of the first version omits the {@linkplain
     * EndpointSettings#formerDefaults former defaults}, so its silence about those attributes must not change an endpoint or a replay log.
     */
    public VpnDefinition overExisting(VpnDefinition wanted, Supplier<VpnDefinition> current) {
        if (!omitsFormerDefaults) {
            return wanted;
        }
        RetryDefaults defaults = RetryDefaults.of(wanted.settings());
        VpnDefinition existing = current.get();
        List<EndpointDefinition> endpoints = merge(
                wanted.endpoints(),
                existing.endpoints(),
                each -> key(wanted.name(), each.kind(), each.name()),
                (each, old, named) -> {
                    Map<String, Object> kept = old.settings().toMap();
                    kept.keySet()
                            .retainAll(
                                    EndpointSettings.formerDefaults(each.kind()).keySet());
                    kept.keySet().removeAll(named.keySet());
                    kept.keySet()
                            .removeAll(defaults.endpointAttributes(each.name()).keySet());
                    EndpointSettings settings = each.settings()
                            .with(kept)
                            .withUnset(each.settings().values().unset());
                    return new EndpointDefinition(each.kind(), each.name(), settings, each.subscriptions());
                });
        List<ReplayLogDefinition> logs = merge(
                wanted.replayLogs(),
                existing.replayLogs(),
                each -> key(wanted.name(), DefinitionNames.REPLAY_LOGS, each.name()),
                (each, old, named) -> {
                    Map<String, Object> kept = old.settings().toMap();
                    kept.keySet().retainAll(ReplayLogSettings.changedDefaults());
                    kept.keySet().removeAll(named.keySet());
                    return new ReplayLogDefinition(each.name(), each.settings().with(kept), each.filters());
                });
        return new VpnDefinition(wanted.name(), wanted.settings(), endpoints, logs, wanted.objects());
    }

    private interface Merger<T> {
        T merge(T wanted, T current, Map<String, @Nullable Object> named);
    }

    private <T> List<T> merge(List<T> wanted, List<T> current, Function<T, Object> key, Merger<T> merger) {
        Map<Object, T> existing = current.stream().collect(Collectors.toMap(key, each -> each));
        List<T> merged = new ArrayList<>();
        for (T each : wanted) {
            T old = existing.get(key.apply(each));
            Map<String, @Nullable Object> named = byObject.get(key.apply(each));
            merged.add(old == null || named == null ? each : merger.merge(each, old, named));
        }
        return merged;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamedSettings that
                && byObject.equals(that.byObject)
                && omitsFormerDefaults == that.omitsFormerDefaults;
    }

    @Override
    public int hashCode() {
        return byObject.hashCode();
    }
}
