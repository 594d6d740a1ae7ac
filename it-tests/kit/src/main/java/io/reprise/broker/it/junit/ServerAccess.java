package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.DriverCall;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.it.suite.RepriseClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** What a test's JVM needs to use a server of the kit, whichever process started it. */
record ServerAccess(
        Path folder, int httpPort, int managementPort, ApplicationUser user, String secret, ApplicationSchema schema) {

    BrokerDriver driver() {
        return DriverCall.remoteDriver(httpPort, secret);
    }

    RepriseClient client() {
        return new RepriseClient(URI.create("http://127.0.0.1:" + httpPort), user.name(), user.password());
    }

    Properties toProperties() {
        Properties values = new Properties();
        values.setProperty("folder", folder.toString());
        values.setProperty("httpPort", Integer.toString(httpPort));
        values.setProperty("managementPort", Integer.toString(managementPort));
        values.setProperty("user", user.name());
        values.setProperty("password", user.password());
        values.setProperty("roles", String.join(",", user.roles()));
        values.setProperty("secret", secret);
        values.setProperty("db.schema", schema.name());
        values.setProperty("db.copies", schema.copies());
        values.setProperty("db.url", schema.access().url());
        values.setProperty("db.user", schema.access().user());
        values.setProperty("db.password", schema.access().password());
        return values;
    }

    static ServerAccess of(Properties values) {
        BrokerDatabase database = new BrokerDatabase(
                values.getProperty("db.url"), values.getProperty("db.user"), values.getProperty("db.password"));
        List<String> roles = List.of(values.getProperty("roles").split(","));
        return new ServerAccess(
                Path.of(values.getProperty("folder")),
                Integer.parseInt(values.getProperty("httpPort")),
                Integer.parseInt(values.getProperty("managementPort")),
                new ApplicationUser(values.getProperty("user"), values.getProperty("password"), roles),
                values.getProperty("secret"),
                new ApplicationSchema(values.getProperty("db.schema"), values.getProperty("db.copies"), database));
    }
}
