package io.reprise.broker.web.server;

import io.undertow.server.HttpServerExchange;
import java.util.stream.Stream;

/** Tells versions of Undertow apart. The broker works with either answer, so there is nothing to check at start-up. */
public final class UndertowVersion {
    private UndertowVersion() {}

    public static boolean exchangeHas(String name) {
        return Stream.of(HttpServerExchange.class.getMethods())
                .anyMatch(method -> method.getName().equals(name));
    }
}
