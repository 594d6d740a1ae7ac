package io.reprise.broker.cli.server;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a server's configuration says about an application's datasource. Each value is as written, and empty if it or the datasource is missing.
 *
 * @param name needs no quoting in XPath or in WildFly's CLI
 */
record ConfiguredDatasource(ServerState state, String name) {
    /** Without parentheses, which Java 25 refuses after the bar of a union. */
    private static final String ANY = "//*[self::datasource or self::xa-datasource]";

    private static final String XA_URL = "xa-datasource-property[translate(@name, 'URL', 'url')='url']";

    boolean exists() {
        return state.has(path());
    }

    boolean isXa() {
        return state.has(path() + "/self::xa-datasource");
    }

    boolean belongsToAgroal() {
        return state.has(ANY + "[@name='" + name + "']");
    }

    /** Returns the name of the datasource, in either subsystem, that has a JNDI name. */
    String ownerOf(String jndiName) {
        return state.text(ANY + "[@jndi-name='" + jndiName + "']/@*[name()='pool-name' or name()='name']");
    }

    /** Returns empty also if only the server can resolve the URL, or an XA datasource has separate properties instead. */
    Optional<String> url() {
        return DatasourceOptions.literal(value(isXa() ? XA_URL : "connection-url"));
    }

    /** Returns the attributes for which the broker gives the advice {@code xa-commit-unprotected}. */
    List<String> unsafeXaSettings() {
        return Stream.of(
                        Map.entry("same-rm-override=true", "/xa-pool[is-same-rm-override='true']"),
                        Map.entry("wrap-xa-resource=false", "/xa-pool[wrap-xa-resource='false']"),
                        Map.entry("no-recovery=true", "/recovery[@no-recovery='true']"))
                .filter(setting -> state.has(path() + setting.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    boolean hasRecoveryLogin() {
        return state.has(path() + "/recovery/recover-credential");
    }

    String xaUrlProperty() {
        return value(XA_URL + "/@name");
    }

    /** Returns the {@code user-name} or {@code password}; empty for an expression or a credential store. */
    Optional<String> credential(String attribute) {
        String security = path() + "/security/";
        return DatasourceOptions.literal(state.text(security + "@" + attribute + " | " + security + attribute));
    }

    /** @param child an XPath below the datasource's element */
    String value(String child) {
        return state.text(path() + "/" + child).strip();
    }

    private String path() {
        return ANY + "[@pool-name='" + name + "']";
    }
}
