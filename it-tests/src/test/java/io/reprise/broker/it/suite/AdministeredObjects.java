package io.reprise.broker.it.suite;

import io.reprise.broker.it.server.ServerManagement;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * Binds destinations in the server's JNDI for all applications, as an administrator does, before the broker is
 * deployed.
 */
final class AdministeredObjects {
    private static final String[] ADAPTER = {"subsystem", "resource-adapters", "resource-adapter", "reprise"};

    private final ServerManagement management;

    AdministeredObjects(ServerManagement management) {
        this.management = management;
        ModelNode add = Operations.createAddOperation(Operations.createAddress(ADAPTER));
        add.get("archive").set(BrokerEar.ADAPTER);
        add.get("transaction-support").set("XATransaction");
        management.call(add);
    }

    AdministeredObjects queue(String jndiName, String name) {
        return define("io.reprise.broker.ra.jms.RepriseQueue", jndiName, name);
    }

    AdministeredObjects topic(String jndiName, String name) {
        return define("io.reprise.broker.ra.jms.RepriseTopic", jndiName, name);
    }

    private AdministeredObjects define(String className, String jndiName, String name) {
        String key = jndiName.substring(jndiName.lastIndexOf('/') + 1);
        ModelNode add = Operations.createAddOperation(address("admin-objects", key));
        add.get("class-name").set(className);
        add.get("jndi-name").set(jndiName);
        management.call(add);
        ModelNode property = Operations.createAddOperation(address("admin-objects", key, "config-properties", "name"));
        property.get("value").set(name);
        management.call(property);
        return this;
    }

    private static ModelNode address(String... suffix) {
        String[] segments = new String[ADAPTER.length + suffix.length];
        System.arraycopy(ADAPTER, 0, segments, 0, ADAPTER.length);
        System.arraycopy(suffix, 0, segments, ADAPTER.length, suffix.length);
        return Operations.createAddress(segments);
    }
}
