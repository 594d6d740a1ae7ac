package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.definition.DefinitionsReader;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.delivery.DurableSubscription;
import io.reprise.broker.model.delivery.DurableSubscription.Sharing;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The part of {@link SampleData} that has a VPN and an endpoint of each origin, with the settings that this origin gives when the user names none.
 * {@link StoredSettingsTest} checks it.
 */
record OriginData(BrokerSpi broker) {
    private static final String VPN = "origins";

    private static final String DEFINITIONS = """
            {"definitionsVersion": 1,
             "msgVpns": [{"msgVpnName": "imported",
                          "queues": [{"queueName": "imported"}],
                          "topicEndpoints": [{"topicEndpointName": "imported"}]}]}
            """;

    void write() {
        broker.createVpn(VpnName.of(VPN), VpnSettings.DEFAULTS);
        for (EndpointKind kind : EndpointKind.values()) {
            create(kind, "management-api", EndpointSettings.defaults(kind));
        }
        create(QUEUE, "bean", EndpointSettings.clientCreated(QUEUE));
        create(QUEUE, "jakarta-messaging", EndpointSettings.standard(QUEUE));
        create(QUEUE, "mqtt-session", mqttSession());
        declareQueue();
        subscribe("durable", Sharing.UNSHARED, false);
        subscribe("durable-shared", Sharing.SHARED, false);
        subscribe("declared-topic", Sharing.UNSHARED, true);
        subscribe("declared-topic-shared", Sharing.SHARED, true);
        broker.definitions()
                .importDocument(
                        DefinitionsReader.read(DEFINITIONS.getBytes(UTF_8), "sample"),
                        ImportOptions.of(OnConflict.FAIL));
    }

    private static EndpointSettings mqttSession() {
        return EndpointSettings.clientCreated(QUEUE)
                .with(EndpointAttributes.MAX_SPOOL_USAGE, 100L)
                .with(EndpointAttributes.MAX_MSG_SIZE, (long) LargeBody.MAX_WHOLE_BYTES)
                .with(EndpointAttributes.REJECT_MSG_TO_SENDER, RejectToSender.NEVER);
    }

    private void declareQueue() {
        DeclaredEndpoint queue = new DeclaredEndpoint(EndpointSettings.standard(QUEUE), Map.of());
        Declarations declarations = new Declarations("sample", Map.of("declared", queue), Map.of(), Map.of(), Map.of());
        broker.administration(VPN).declare(declarations, Set.of("declared"));
    }

    private void create(EndpointKind kind, String name, EndpointSettings settings) {
        broker.routing().endpoints(Caller.management(VPN)).createEndpoint(kind, name, settings, List.of());
    }

    private void subscribe(String name, Sharing sharing, boolean declared) {
        broker.routing()
                .subscribe(
                        Caller.application(VPN),
                        new DurableSubscription(name, TopicFilter.of(name), "", sharing, declared));
    }
}
