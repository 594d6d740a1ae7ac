package io.reprise.broker.model.spi.management;

import java.util.Locale;

/** What the broker checks for production, as listed in docs/reference/advice.md. Unlike an alarm, advice may describe a deliberate choice. */
public enum AdviceCode {
    DATABASE_SETTING("Use the recommended settings of MariaDB and its driver.", "production.md#1-prepare-mariadb"),
    NO_REPLICA("Run a semi-synchronous replica with a long time-out, or Galera.", "production.md#4-build-a-replica"),
    READ_ONLY_ADMIN("Revoke READ_ONLY ADMIN from the broker's database user.", "backup.md#switch-over-to-a-replica"),
    TOO_FEW_CONNECTIONS("Set max_connections above all servers' pools together.", "production.md#1-prepare-mariadb"),
    DEFAULT_NODE_IDENTIFIER(
            "Run 'reprise server install' on the stopped server, or give each server its own jboss.tx.node.id.",
            "installation.md#configure-wildfly"),
    SMALL_HEAP("Run 'reprise server install --production', or start with a heap of 1 GB.", "sizing.md#heap"),
    DATASOURCE_UNVALIDATED(
            "Let the datasource validate its connections, with 'reprise server datasource NAME'.",
            "reference/datasources.md"),
    SLOW_XA_RECOVERY(
            "Set the system property RecoveryEnvironmentBean.periodicRecoveryPeriod to 10, and restart the server.",
            "redelivery.md#a-restart-of-the-applications-database"),
    ASYNC_PREPARE("Leave CoordinatorEnvironmentBean.asyncPrepare off.", "shared-transactions.md#options"),
    DATASOURCE_NOT_ATOMIC("Use an XA datasource or a shared one for a bean's writes.", "guarantees.md#transactions"),
    XA_COMMIT_UNPROTECTED(
            "Undefine that attribute of the XA datasource, and restart WildFly.", "xa-incidents.md#unfinished-commits"),
    SWITCHOVER_UNPROTECTED(
            "Stop the application for a switchover, or use MariaDB Connector/J in the datasources subsystem.",
            "backup.md#switch"),
    DATASOURCE_TOO_SMALL(
            "Size the datasource for the sum of its beans' maxSession, with 'reprise server datasource NAME --pool-size COUNT'.",
            "tuning.md#slow-beans"),
    BEAN_POOL_TOO_SMALL("Enlarge the bean's pool, or lower its maxSession.", "sizing.md#pools-and-files"),
    BEAN_WAITS_FOR_COMMITS(
            "Set the activation property that the detail names, if the bean can accept what it changes.",
            "tuning.md#making-a-bean-faster"),
    NO_DELIVERY_LIMIT(
            "Set maxRedelivery on the bean or its endpoint, as with 'reprise queue update NAME --set maxRedelivery=40'.",
            "redelivery.md#limits-and-delays"),
    NO_OUTAGE_SETTINGS(
            "Run 'reprise server install --production', or set outageExceptions, maxSequentialDeliveryFailures and failurePauseInterval.",
            "redelivery.md#the-same-settings-for-all-beans"),
    BEAN_SENDS_TO_DEFAULT_VPN(
            "Send through the connection factory of the bean's VPN.", "security.md#a-vpn-for-each-team"),
    DECLARED_QUEUE_MISSING(
            "Declarations belong to the VPN default. Create the queue with 'reprise queue create NAME --vpn VPN'.",
            "security.md#a-vpn-for-each-team"),
    REALM_WITHOUT_USERNAME("Let the realm supply the attribute reprise-username.", "logins.md#aliases"),
    WEAK_TOKENS(
            "Use tokens that expire, keys of 2,048 bits or more, and HTTPS to the provider.",
            "logins.md#openid-connect"),
    OPEN_ACL_PROFILE(
            "Admit each client with 'reprise vpn admit', and close the VPN, as 'reprise server install --production' does. Do not restrict the profile default, which beans use too.",
            "security.md#closed-vpns"),
    LISTENER_WITHOUT_TLS("Use TLS on each listener that other hosts reach.", "listeners.md#tls-and-other-hosts"),
    CERTIFICATE_EXPIRING(
            "Replace the key store, and let Elytron load it. No restart is needed.",
            "listeners.md#renew-a-certificate"),
    NO_REPLAY_LOG(
            "Create a replay log with 'reprise log create', and keep it enabled.", "replay.md#create-a-replay-log"),
    NO_RECENT_RESTORE_POINT(
            "Take each backup of an application through 'reprise restore-point create'.", "recovery.md#back-up"),
    UNKNOWN_PROPERTY("Correct or remove the system property.", "reference/system-properties.md"),
    UNKNOWN_OUTAGE_EXCEPTION(
            "Correct the name in outageExceptions or rejectExceptions, or name a superclass that the bean can load.",
            "redelivery.md#outages"),
    NOT_CHECKED("Ask again when the cause is gone, or check these items yourself.", "production.md");

    private final String whatToDo;
    private final String page;

    AdviceCode(String whatToDo, String page) {
        this.whatToDo = whatToDo;
        this.page = page;
    }

    public String slug() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String whatToDo() {
        return whatToDo;
    }

    /** Returns the instructions' place in the manual, relative to its folder. */
    public String page() {
        return page;
    }
}
