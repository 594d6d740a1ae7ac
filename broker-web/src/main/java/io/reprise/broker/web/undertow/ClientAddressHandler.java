package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.web.proxy.TrustedProxies;
import io.undertow.server.HttpHandler;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.HeaderValues;
import io.undertow.util.Headers;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** Gives a request from a trusted proxy the address of its client, for access rules, the audit log and client names. */
record ClientAddressHandler(TrustedProxies proxies, HttpHandler next) implements HttpHandler {
    @Override
    public void handleRequest(HttpServerExchange exchange) throws Exception {
        HeaderValues forwardedFor = exchange.getRequestHeaders().get(Headers.X_FORWARDED_FOR);
        if (forwardedFor != null && !proxies.ranges().isEmpty()) {
            // Not the exchange's address, which a listener with proxy-address-forwarding takes from any sender's
            // header.
            InetAddress peer = exchange.getConnection()
                    .getPeerAddress(InetSocketAddress.class)
                    .getAddress();
            try {
                exchange.setSourceAddress(
                        new InetSocketAddress(proxies.client(peer, String.join(",", forwardedFor)), 0));
            } catch (BrokerException refusal) {
                HandlerErrors.send(exchange, refusal.code(), String.valueOf(refusal.getMessage()));
                return;
            }
        }
        next.handleRequest(exchange);
    }
}
