package io.reprise.broker.model.spi.management;

import java.util.Locale;

/** The parts of the application server that the broker uses although no standard defines them, so that another version may lack them. */
public enum ServerHook {
    SERVICES("TLS on the listeners, the restart of applications in a recovery, and all access to the server's Artemis"),
    MANAGEMENT_MODEL(
            "the logins of core clients that only a security-setting admits, the alarm destination-split, restore points for applications, and advice on pools"),
    CONTROLLER_STATE("a deployment's wait for its beans' subscriptions, and the caching of the management model"),
    BROKER_POOL("the limit on VPNs, which otherwise follows reprise.db.connections"),
    NODE_IDENTIFIER("the start of a cluster node"),
    TRANSACTION_RESOURCES("shared transactions, and the recovery of XA branches after a crash or a lost connection"),
    ROLLBACK_CALLER("naming the method that called setRollbackOnly in a message's failure"),
    TRANSACTION_LOG(
            "finishing and reporting an application's interrupted commits, clearing the alarm commit-outcome-unknown, and advice on XA recovery"),
    DATASOURCE_POOL("replacing a datasource's broken connections after an outage, and advice on datasources"),
    CONNECTION_LISTENER("shared transactions on a non-XA datasource"),
    XA_CONNECTION(
            "the recovery of an application's XA branch after a lost connection to MariaDB or PostgreSQL, and its safety in a switchover"),
    MARIADB_DRIVER("completing an application's prepared XA branch right after a switchover, ahead of XA recovery"),
    AGROAL("shared transactions and outages on a datasource of the datasources-agroal subsystem"),
    ADAPTER_REGISTRY("beans that name Artemis's adapter, or that consume from a remote Artemis"),
    ARTEMIS(
            "the queues, settings and pauses that the messaging subsystem declares, and moving messages from and to Artemis"),
    ARTEMIS_ACCEPTORS("the list of Artemis's open acceptors in reprise status"),
    DEFAULT_FACTORY("the restart of applications when the broker is redeployed"),
    EXTERNAL_CONTEXTS("injecting a VPN's connection factory with @Resource"),
    LDAP_REALM("logins and aliases in an LDAP realm that does not supply reprise-username"),
    REALM_IDENTITY("the aliases of a locked-out user, and the advice realm-without-username"),
    HTTP_HOST("/SEMP/v2 at the server's root, and the status 503 while the broker stops"),
    HTTP_UPGRADE("core clients on the HTTP ports"),
    HTTP2_CONNECTION("event streams and long polls over HTTP/2 that outlast the listener's read-timeout");

    private final String dependents;

    ServerHook(String dependents) {
        this.dependents = dependents;
    }

    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns what does not work without this hook. */
    public String dependents() {
        return dependents;
    }
}
