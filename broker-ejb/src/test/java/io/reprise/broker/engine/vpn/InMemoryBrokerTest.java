package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.management.VpnView;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import org.junit.jupiter.api.Test;

class InMemoryBrokerTest {
    @Test
    void keepsVpnsAndEndpointsAcrossARestart() {
        try (InMemoryBroker first = InMemoryBroker.start()) {
            Broker broker = first.api();
            broker.createVpn(VpnName.of("kept"), VpnSettings.DEFAULTS);
            broker.administration("kept")
                    .createEndpoint(
                            EndpointKind.QUEUE, "q", EndpointSettings.clientCreated(EndpointKind.QUEUE), List.of());
            VpnView deleted = broker.createVpn(VpnName.of("deleted"), VpnSettings.DEFAULTS);
            broker.deleteVpn("deleted", deleted.version());

            try (InMemoryBroker second = first.restarted()) {
                assertThat(second.broker().vpnNames()).containsExactly("default", "kept");
                assertThat(second.api().administration("kept").endpoint(EndpointKind.QUEUE, "q"))
                        .isPresent();
                assertThat(second.administration().endpoint(EndpointKind.QUEUE, "q"))
                        .isEmpty();
            }
        }
    }
}
