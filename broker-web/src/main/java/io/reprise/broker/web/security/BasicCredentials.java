package io.reprise.broker.web.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/** The content of an Authorization header of the scheme Basic [RFC 7617 §2]. */
record BasicCredentials(String username, String password) {
    /** Both parts are empty if the header is malformed. */
    static BasicCredentials in(String authorization) {
        try {
            byte[] pair = Base64.getDecoder()
                    .decode(authorization
                            .substring(authorization.indexOf(' ') + 1)
                            .strip());
            String[] parts = new String(pair, UTF_8).split(":", 2);
            return new BasicCredentials(parts[0], parts.length == 2 ? parts[1] : "");
        } catch (IllegalArgumentException malformed) {
            return new BasicCredentials("", "");
        }
    }

    @Override
    public String toString() {
        return "user '" + username + "'";
    }
}
