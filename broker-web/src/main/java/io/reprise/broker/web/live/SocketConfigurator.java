package io.reprise.broker.web.live;

import io.reprise.broker.model.vpn.Broker;
import jakarta.websocket.server.ServerEndpointConfig;
import java.util.Map;
import java.util.function.Supplier;

/** Creates the endpoint of each WebSocket with its dependencies. Thread-safe. */
final class SocketConfigurator extends ServerEndpointConfig.Configurator {
    private final Supplier<SubjectSocket> sockets;

    SocketConfigurator(Supplier<SubjectSocket> sockets) {
        this.sockets = sockets;
    }

    ServerEndpointConfig endpoint(String path) {
        return ServerEndpointConfig.Builder.create(SubjectSocket.class, path)
                .configurator(this)
                .build();
    }

    @Override
    public <T> T getEndpointInstance(Class<T> endpointClass) {
        return endpointClass.cast(sockets.get());
    }

    /** Returns the VPN named in the query string, or the default VPN. */
    static String vpn(Map<String, String[]> parameters) {
        String[] values = parameters.get("vpn");
        return values == null || values.length == 0 ? Broker.DEFAULT_VPN : values[0];
    }
}
