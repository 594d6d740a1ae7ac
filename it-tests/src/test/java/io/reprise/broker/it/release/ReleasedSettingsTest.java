package io.reprise.broker.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.UpgradeKeys;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.DeliveryThreads;
import io.reprise.broker.ra.environment.ServerTransactions;
import io.reprise.broker.ra.environment.XaOverlap;
import io.reprise.broker.ra.inbound.RepriseActivationSpec;
import io.reprise.broker.ra.inbound.application.ServerApplications;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.shared.SharingSettings;
import jakarta.resource.spi.InvalidPropertyException;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.function.ThrowingSupplier;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.FieldSource;

/** Gives each released setting to the current code, with its default, both ends of its range and each of its choices. */
@ParameterizedClass
@FieldSource("io.reprise.broker.it.release.Baseline#RELEASES")
class ReleasedSettingsTest {
    /** Values for the activation properties that have neither choices nor a default, and do not take "1". */
    private static final Map<String, String> EXAMPLES = Map.of("messageSelector", "a = 1", "useDLQ", "true");

    /** What an activation property requires beside it. */
    private static final Map<String, Map<String, String>> COMPANIONS = Map.ofEntries(
            Map.entry("user", Map.of("password", "secret")),
            Map.entry("password", Map.of("user", "ann")),
            Map.entry("replayFrom", Map.of("replayId", "first")),
            Map.entry("replayId", Map.of("replayFrom", "beginning")),
            Map.entry("subscriptionDurability", Map.of("subscriptionName", "audit", "clientId", "shop")),
            Map.entry("shareSubscriptions", Map.of("subscriptionName", "audit")),
            Map.entry("notifyLive", Map.of("topicDelivery", "direct", "mirror", "true")),
            Map.entry("failurePauseInterval", Map.of("maxSequentialDeliveryFailures", "5")),
            Map.entry("sharedDataSourceRequired", Map.of("sharedDataSource", "java:/shop")),
            Map.entry("snapshot", Map.of("topicDelivery", "direct")),
            Map.entry("history", Map.of("topicDelivery", "direct")),
            Map.entry("conflate", Map.of("topicDelivery", "direct")));

    private final List<Setting> settings;

    ReleasedSettingsTest(String release) throws IOException {
        settings = Baseline.SETTINGS.lines(release).stream().map(Setting::parse).toList();
    }

    @Test
    void systemPropertiesKeepTheirValuesAndDefaults() throws IOException, ReflectiveOperationException {
        AttributeList wire = declarations("io.reprise.broker.ra.wire.WireKeys");
        AttributeList web = declarations("io.reprise.broker.web.settings.WebSettings");
        AttributeList login = declarations("io.reprise.broker.web.security.LoginSettings");

        forEach(Setting.SYSTEM::equals, setting -> {
            switch (setting.name().split("\\.")[1]) {
                case "engine" -> check(setting, Configuration::read);
                case "upgrade" -> check(setting, UpgradeKeys::holdsLevel);
                case "wire" -> check(setting, values -> wire.readProperties("reprise.wire.", values));
                case "web" -> check(setting, values -> web.readProperties("reprise.web.", values));
                case "login" -> check(setting, values -> login.readProperties("reprise.login.", values));
                case "maxDeliveryThreads" ->
                    check(setting, fromSystem(() -> DeliveryThreads.readCeiling(System.getProperties())));
                case "hookConnections" -> check(setting, fromSystem(ServerTransactions.HOOK_CONNECTIONS::read));
                case "redeployOnRecovery" -> check(setting, fromSystem(ServerApplications.REDEPLOY::read));
                case "overlapXa" -> check(setting, fromSystem(XaOverlap.ENABLED::read));
                case "outageExceptions", "rejectExceptions", "maxSequentialDeliveryFailures", "failurePauseInterval" ->
                    check(setting, fromSystem(() -> activate(ActivationProperty.VPN, Map.of())));
                case "maxUnconfirmedMessages" ->
                    check(
                            new Setting(setting.scope(), setting.name(), usualDefault(setting), setting.allowed()),
                            fromSystem(() -> activate(ActivationProperty.VPN, Map.of())));
                case "sharedDataSourceRequired" ->
                    assertThat(SharingSettings.ofBean(Optional.of("shop"), Optional.empty()))
                            .contains(new SharingSettings("shop", Boolean.parseBoolean(setting.defaultValue())));
                default -> {
                    assertThat(setting.name()).isEqualTo(SharingSettings.PROPERTY);
                    assertThat(SharingSettings.ofSenders())
                            .isEqualTo(SharingSettings.ofBean(Optional.of(setting.defaultValue()), Optional.empty()));
                }
            }
        });
    }

    @Test
    void attributesKeepTheirValuesAndDefaults() {
        forEach(
                scope -> !List.of(Setting.SYSTEM, Setting.ACTIVATION).contains(scope),
                setting -> check(setting, defaults(setting.scope())::with));
    }

    @Test
    void activationPropertiesKeepTheirValuesAndDefaults() {
        forEach(Setting.ACTIVATION::equals, setting -> {
            ActivationProperty property = activationProperty(setting.name());
            for (String value : activationSamples(setting)) {
                activate(property, Map.of(setting.name(), value));
            }
            String usual = usualDefault(setting);
            if (property == ActivationProperty.VPN) {
                // The parser leaves it open, because a connection factory can also name the VPN.
                assertThat(usual).isEqualTo(Broker.DEFAULT_VPN);
            } else if (usual.matches("\\S+")) {
                assertThat(activate(property, Map.of(setting.name(), usual)))
                        .as("the default of " + setting)
                        .usingRecursiveComparison()
                        .ignoringFields("remarks", "delivery.unconfirmed.setByBean")
                        .isEqualTo(activate(property, Map.of()));
            }
        });
    }

    private void forEach(Predicate<String> scope, ThrowingConsumer<Setting> check) {
        List<Setting> selected =
                settings.stream().filter(each -> scope.test(each.scope())).toList();
        assertThat(selected).isNotEmpty();
        assertAll(selected.stream().map(setting -> () -> check.accept(setting)));
    }

    /** The released default must change nothing, and every other value must change something. */
    private static void check(Setting setting, Function<Map<String, ?>, Object> reader) {
        Object defaults = reader.apply(Map.of());
        assertThat(reader.apply(Map.of(setting.name(), json(setting.defaultValue()))))
                .as("the default of " + setting)
                .isEqualTo(defaults);
        for (String value : setting.samples()) {
            if (!value.equals(setting.defaultValue())) {
                assertThat(reader.apply(Map.of(setting.name(), json(value))))
                        .as(value + " for " + setting)
                        .isNotEqualTo(defaults);
            }
        }
    }

    /** Returns a reader that runs with the given values as system properties. */
    private static Function<Map<String, ?>, Object> fromSystem(ThrowingSupplier<Object> reader) {
        return values -> {
            values.forEach((name, value) -> System.setProperty(name, value.toString()));
            try {
                return assertDoesNotThrow(reader);
            } finally {
                values.keySet().forEach(System::clearProperty);
            }
        };
    }

    private static Object json(String text) {
        if (text.matches("true|false")) {
            return Boolean.valueOf(text);
        }
        return text.matches("\\d+") ? Long.valueOf(text) : text;
    }

    private static AttributeValues defaults(String collection) {
        return switch (collection) {
            case "msgVpns" -> VpnSettings.DEFAULTS.values();
            case "replayLogs" -> ReplayLogSettings.DEFAULTS.values();
            case "queues" -> EndpointSettings.defaults(EndpointKind.QUEUE).values();
            case "topicEndpoints" ->
                EndpointSettings.defaults(EndpointKind.TOPIC_ENDPOINT).values();
            default ->
                Stream.of(ObjectKind.values())
                        .filter(kind -> kind.collection().equals(collection))
                        .findAny()
                        .orElseThrow(() -> new AssertionError("There are no " + collection))
                        .attributes()
                        .defaults();
        };
    }

    /** The lists are not public, and the web module is not on the class path. */
    private static AttributeList declarations(String className) throws IOException, ReflectiveOperationException {
        URL web = Path.of("../broker-web/target/classes").toUri().toURL();
        try (var loader = new URLClassLoader(new URL[] {web}, AttributeList.class.getClassLoader())) {
            Field all = loader.loadClass(className).getDeclaredField("ALL");
            all.setAccessible(true);
            return (AttributeList) all.get(null);
        }
    }

    private static ActivationProperty activationProperty(String name) {
        return Stream.of(ActivationProperty.values())
                .filter(each -> each.key().equals(name) || each.aliases().contains(name))
                .findAny()
                .orElseThrow(() -> new AssertionError("There is no activation property " + name));
    }

    /** Drops the exceptions that follow a default. The result can be a phrase, such as "the endpoint's". */
    private static String usualDefault(Setting setting) {
        Matcher capped =
                Pattern.compile("(\\d+),.* at most (\\d+) .*processor.*").matcher(setting.defaultValue());
        if (capped.matches()) {
            int cap = Integer.parseInt(capped.group(2)) * Runtime.getRuntime().availableProcessors();
            return String.valueOf(Math.min(Integer.parseInt(capped.group(1)), cap));
        }
        return setting.defaultValue().replaceFirst(";.*", "");
    }

    private static List<String> activationSamples(Setting setting) {
        if (setting.allowed().equals("nothing")) {
            return List.of("");
        }
        return setting.samples().isEmpty() ? List.of(EXAMPLES.getOrDefault(setting.name(), "1")) : setting.samples();
    }

    /** Calls the setters, as the container does, and parses the result. Throws if a name or a value is refused. */
    private static ActivationSettings activate(ActivationProperty property, Map<String, String> given)
            throws ReflectiveOperationException, InvalidPropertyException {
        Map<String, String> values = new HashMap<>(COMPANIONS.getOrDefault(property.key(), Map.of()));
        values.put("destination", "1");
        values.putAll(given);
        RepriseActivationSpec spec = new RepriseActivationSpec();
        for (Map.Entry<String, String> each : values.entrySet()) {
            String setter = "set" + Character.toUpperCase(each.getKey().charAt(0))
                    + each.getKey().substring(1);
            spec.getClass().getMethod(setter, String.class).invoke(spec, each.getValue());
        }
        return spec.settings();
    }
}
