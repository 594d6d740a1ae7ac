package io.reprise.broker.cli.connection;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The connection settings saved under one name. A value that was not saved is absent. */
record SavedContext(Map<String, String> values) {
    static final String URL = "url";
    static final String USER = "user";
    static final String VPN = "vpn";
    static final String PASSWORD = "password";
    static final String TOKEN = "token";
    static final List<String> KEYS = List.of(URL, USER, VPN, PASSWORD, TOKEN);
    static final SavedContext NONE = new SavedContext(Map.of());

    Optional<String> get(String key) {
        return Optional.ofNullable(values.get(key));
    }

    /** Returns {@code password}, {@code token}, or an empty string if neither is saved. */
    String secretKind() {
        return values.containsKey(TOKEN) ? TOKEN : values.containsKey(PASSWORD) ? PASSWORD : "";
    }

    /** Returns the values that may be printed. */
    Map<String, Object> withoutSecret() {
        Map<String, Object> shown = new LinkedHashMap<>(values);
        shown.keySet().removeAll(List.of(PASSWORD, TOKEN));
        shown.put("savedSecret", secretKind());
        return shown;
    }

    @Override
    public String toString() {
        return withoutSecret().toString();
    }
}
