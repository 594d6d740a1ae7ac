package io.reprise.broker.web.security;

/** A login that the security domain has accepted, with the name as it was typed. */
record PasswordLogin(String username, String password, User user) {
    @Override
    public String toString() {
        return "user '" + username + "'";
    }
}
