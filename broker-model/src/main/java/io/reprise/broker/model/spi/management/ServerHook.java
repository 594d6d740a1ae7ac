package io.reprise.broker.model.spi.management;

import java.util.Locale;

/**
 * The parts of the application server that the broker uses although no standard defines them, so that another version may lack them.
 * {@code docs/reference/server-hooks.md} is generated from this enum.
 */
public enum ServerHook {
    SERVICES(
            "Finds WildFly's running services",
            "TLS on the listeners, all access to the server's Artemis, and everything that needs the hooks management-model and controller-state"),
    MANAGEMENT_MODEL(
            "Reads WildFly's configuration, and stops and starts deployments",
            "the logins of core clients that only a security-setting admits, the alarm destination-split, restore points and recoveries of applications, and advice on pools"),
    CONTROLLER_STATE(
            "Reads whether WildFly is booting or suspended, and whether its configuration has changed",
            "a deployment's wait for its beans' subscriptions, and the caching of the management model"),
    BROKER_POOL(
            "Reads the size of the broker's own connection pool",
            "the limit on VPNs, which otherwise follows reprise.db.connections"),
    NODE_IDENTIFIER(
            "Reads Narayana's transaction node identifier",
            "the start of a cluster node, and the advice default-node-identifier"),
    TRANSACTION_RESOURCES(
            "Lists the datasources and synchronizations that take part in a transaction",
            "shared transactions, spare sessions for beans, and the recovery of XA branches after a crash or a lost connection"),
    ROLLBACK_CALLER(
            "Reads where a transaction was marked for rollback",
            "naming the method that called setRollbackOnly in a message's failure"),
    TRANSACTION_LOG(
            "Reads and completes the records of Narayana's transaction log",
            "finishing and reporting an application's interrupted commits, clearing the alarm commit-outcome-unknown, and advice on XA recovery"),
    DATASOURCE_POOL(
            "Reads the settings of an application's connection pool, and closes its idle connections",
            "replacing a datasource's broken connections before they use up messages' attempts, the alarm shared-datasource-unvalidated, and advice on datasources"),
    CONNECTION_LISTENER(
            "Learns of each connection that an application's datasource hands out",
            "shared transactions, on XA and non-XA datasources, and the exception for an interrupted commit in a bean's own transaction"),
    XA_CONNECTION(
            "Wraps the driver's XA resource in an application's pooled connections",
            "the safety of an application's XA branch in a switchover, and finishing without an operator some commits that lose their connection to MariaDB or PostgreSQL"),
    MARIADB_DRIVER(
            "Opens an XA connection with the settings of an application's connection",
            "completing an application's prepared XA branch right after a switchover, which otherwise takes 30 s and an XA recovery scan"),
    AGROAL(
            "Does for Agroal's pools what datasource-pool and connection-listener do for WildFly's own",
            "shared transactions and outages on a datasource of the datasources-agroal subsystem"),
    ADAPTER_REGISTRY(
            "Gives the name of Artemis's resource adapter to Reprise, in replace mode",
            "the deployment of beans that name Artemis's adapter or consume from a remote Artemis, and any deployment of the broker to a running server"),
    ARTEMIS(
            "Reads the configuration and the messages of the server's Artemis",
            "the queues, settings and pauses that the messaging subsystem declares, count-messages and remove-messages, and moving messages from and to Artemis"),
    ARTEMIS_ACCEPTORS(
            "Reads the acceptors of the server's Artemis", "the list of Artemis's open acceptors in reprise status"),
    DEFAULT_FACTORY(
            "Keeps the default connection factory's JNDI binding readable while the broker is replaced",
            "a reliable redeployment of the broker while applications use @JMSDestinationDefinition"),
    EXTERNAL_CONTEXTS(
            "Lets deployments depend on the names under java:/jms/RepriseVpn",
            "the deployment of applications that inject a VPN's connection factory with @Resource"),
    LDAP_REALM(
            "Reads all names of a user from Elytron's LDAP realm",
            "logins and aliases in an LDAP realm that does not supply reprise-username"),
    REALM_IDENTITY(
            "Finds out which kind of realm holds a user, and whether the user is locked out",
            "the open connections of a locked-out user and its aliases that are no longer cached, and the accuracy of the advice realm-without-username"),
    HTTP_HOST(
            "Adds a handler and a filter to Undertow's default host",
            "/SEMP/v2 at the server's root, and the API's 503 response with Retry-After while the broker stops or the server is suspended"),
    HTTP_UPGRADE(
            "Takes over the sockets of Artemis's clients from Undertow's listeners", "core clients on the HTTP ports"),
    HTTP2_CONNECTION(
            "Finds the connection of an HTTP/2 request",
            "event streams and long polls over HTTP/2 that outlast the listener's read-timeout");

    private final String purpose;
    private final String dependents;

    ServerHook(String purpose, String dependents) {
        this.purpose = purpose;
        this.dependents = dependents;
    }

    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns what the broker does through this hook. */
    public String purpose() {
        return purpose;
    }

    /** Returns what does not work without this hook. */
    public String dependents() {
        return dependents;
    }
}
