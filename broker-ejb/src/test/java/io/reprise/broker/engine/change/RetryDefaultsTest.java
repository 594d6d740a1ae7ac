package io.reprise.broker.engine.change;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.DefinitionTexts;
import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.DefinitionsWriter;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.artemis.ArtemisConfiguration;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a VPN's retry defaults reach each new endpoint, and give way to chosen values. */
class RetryDefaultsTest {
    private static final Map<String, Object> PRODUCTION = RetryDefaults.PRODUCTION.endpointAttributes("q");
    private static final VpnSettings WITH_DEFAULTS =
            VpnSettings.DEFAULTS.with(RetryDefaults.PRODUCTION.vpnAttributes());

    private final InMemoryBroker broker = InMemoryBroker.start();
    private final AdministrationSpi vpn = broker.broker().administration("default");

    @BeforeEach
    void setDefaults() {
        create("older", EndpointSettings.clientCreated(QUEUE));
        vpn.changeVpn(WITH_DEFAULTS, -1);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    private Map<String, Object> create(String name, EndpointSettings settings) {
        return broker.administration()
                .createEndpoint(QUEUE, name, settings, List.of())
                .settings()
                .toMap();
    }

    private Map<String, Object> settings(EndpointKind kind, String name) {
        return broker.administration()
                .endpoint(kind, name)
                .orElseThrow()
                .settings()
                .toMap();
    }

    private Map<String, Object> declare(Map<String, String> addressSettings) {
        var artemis = new ArtemisConfiguration(
                Map.of("jms.queue.q", addressSettings),
                List.of(new ArtemisConfiguration.JmsQueue("q", "", true)),
                List.of("news"),
                List.of(),
                List.of());
        vpn.declare(
                new ConfigurationMapping(List.of(artemis), name -> name).declarations(addressSettings.toString()),
                Set.of("q"));
        return settings(QUEUE, "q");
    }

    @Test
    void theyReplaceOnlyTheBuiltInValuesOfNewEndpoints() {
        assertThat(create("plain", EndpointSettings.defaults(QUEUE))).containsAllEntriesOf(PRODUCTION);
        assertThat(create("standard", EndpointSettings.standard(QUEUE))).containsAllEntriesOf(PRODUCTION);
        assertThat(create("own", EndpointSettings.defaults(QUEUE).with(Map.of("maxRedelivery", 10))))
                .containsEntry("maxRedelivery", 10L)
                .containsEntry("redeliveryDelayEnabled", true);
        assertThat(create("#MQTT/session", EndpointSettings.defaults(QUEUE)))
                .containsEntry("redeliveryDelayEnabled", false);
        assertThat(settings(QUEUE, "older")).containsEntry("redeliveryDelayEnabled", false);
        assertThat(vpn.settingSources(QUEUE, "plain")).containsEntry("maxRedelivery", "VPN default");
    }

    @ParameterizedTest
    @ValueSource(strings = {"news", "undeclared"})
    void aSubscriptionGetsThem(String topic) {
        declare(Map.of());

        try (var subscription = broker.createTemporary(new TemporaryRequest.Subscription(TopicFilter.of(topic), ""))) {
            assertThat(settings(subscription.kind(), subscription.name())).containsAllEntriesOf(PRODUCTION);
        }
    }

    @Test
    void addressSettingsComeFirstUntilTheyAreRemoved() {
        assertThat(declare(Map.of("max-delivery-attempts", "10", "redelivery-delay", "0")))
                .containsEntry("maxRedelivery", 10L)
                .containsEntry("redeliveryDelayEnabled", false);
        assertThat(declare(Map.of())).containsAllEntriesOf(PRODUCTION);
        assertThat(declare(Map.of("max-delivery-attempts", "3")))
                .containsEntry("maxRedelivery", 3L)
                .containsEntry("redeliveryDelayEnabled", true);
    }

    @ParameterizedTest
    @EnumSource(names = {"KEEP", "MERGE"})
    void anImportedQueueGetsThoseThatItDoesNotName(OnConflict onConflict) {
        broker.broker()
                .definitions()
                .importDocument(
                        DefinitionTexts.ofDefault(",'queues':[{'queueName':'a'},{'queueName':'b','maxRedelivery':0}]"),
                        ImportOptions.of(onConflict));

        assertThat(settings(QUEUE, "a")).containsAllEntriesOf(PRODUCTION);
        assertThat(settings(QUEUE, "b"))
                .containsEntry("maxRedelivery", 0L)
                .containsEntry("redeliveryDelayEnabled", true);
    }

    @Test
    void aBuiltInValueThatWasSetStaysAndIsRecorded() {
        assertThat(create("zero", EndpointSettings.defaults(QUEUE).with(Map.of("maxRedelivery", 0))))
                .containsEntry("maxRedelivery", 0L)
                .containsEntry("redeliveryDelayEnabled", true);
        assertThat(create("count", EndpointSettings.defaults(QUEUE).with(Map.of("maxRedeliveryCount", 0))))
                .containsEntry("maxRedelivery", 0L);
        Map<String, Object> chosen = Map.of("maxRedelivery", 10L, "redeliveryDelayEnabled", false);
        assertThat(create("ten", EndpointSettings.standard(QUEUE).with(chosen))).containsAllEntriesOf(chosen);

        vpn.changeVpn(VpnSettings.DEFAULTS, -1);
        create("prompt", EndpointSettings.defaults(QUEUE).with(Map.of("redeliveryDelayEnabled", false)));
        vpn.confirmSettings(QUEUE, "older", Set.of("redeliveryDelayEnabled"));

        for (String name : List.of("prompt", "older")) {
            assertThat(vpn.settingSources(QUEUE, name))
                    .containsEntry("redeliveryDelayEnabled", "administrator")
                    .containsEntry("maxRedelivery", "default");
        }
    }

    @Test
    void aCopyOfAnEndpointsSettingsIsExact() {
        EndpointSettings older =
                broker.administration().endpoint(QUEUE, "older").orElseThrow().settings();

        assertThat(create("copy", older)).isEqualTo(older.toMap());
    }

    @Test
    void anExportRestoresEndpointsWithAndWithoutThem() {
        create("newer", EndpointSettings.clientCreated(QUEUE));
        Definitions exported = broker.broker().definitions().export(List.of("default"));

        try (InMemoryBroker other = InMemoryBroker.start()) {
            other.broker()
                    .definitions()
                    .importDocument(DefinitionsReader.read(DefinitionsWriter.toMap(exported)), DefinitionTexts.FAIL);

            assertThat(other.broker().definitions().export(List.of("default"))).isEqualTo(exported);
        }
    }

    @Test
    void aNewVpnsDeadMessageQueueGetsNoLimit() {
        broker.broker().createVpn(VpnName.of("hr"), WITH_DEFAULTS);

        assertThat(broker.broker().administration("hr").settingSources(QUEUE, "#DEAD_MSG_QUEUE"))
                .containsEntry("maxRedelivery", "default");
    }
}
