package io.reprise.broker.it.bench;

import java.util.Locale;
import java.util.Map;

/** The source of the beans' messages: one of the server's three brokers, or an adapter without a broker. */
enum Peer {
    REPRISE("java:/jms/RepriseConnectionFactory", "broker-ear.ear#broker-rar.rar"),
    ARTEMIS("java:/JmsXA", "activemq-ra.rar"),
    /** A second Artemis, which keeps its messages in Reprise's MariaDB. */
    ARTEMIS_JDBC("java:/JmsJdbcXA", "activemq-jdbc.rar"),
    /** An adapter without a broker; its application sends nothing. */
    BROKERLESS("java:/JmsXA", BrokerlessAdapterArchive.NAME);

    private final String connectionFactory;
    private final String adapter;

    Peer(String connectionFactory, String adapter) {
        this.connectionFactory = connectionFactory;
        this.adapter = adapter;
    }

    /** Returns the name that is used in output and in file names. */
    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the heading of its column in the report. */
    String column() {
        return switch (this) {
            case REPRISE, BROKERLESS -> Report.REPRISE;
            case ARTEMIS -> "Journal";
            case ARTEMIS_JDBC -> "JDBC store";
        };
    }

    boolean isArtemis() {
        return this == ARTEMIS || this == ARTEMIS_JDBC;
    }

    /** Returns the file name of the benchmark application. */
    String application() {
        return "bench-" + label() + ".war";
    }

    /** Returns the JNDI name of the managed connection factory that the senders use. */
    String connectionFactory() {
        return connectionFactory;
    }

    /** Returns the name of the beans' XA datasource. Reprise adds queries to the connections that it has used, so the others have their own. */
    String dataSource() {
        return this == REPRISE ? "Orders" : "PeerOrders";
    }

    /** Returns the name of the resource adapter. */
    String adapter() {
        return adapter;
    }

    /** Returns the activation properties of a bean on the given queue. */
    Map<String, String> activation(String queue) {
        return switch (this) {
            case REPRISE -> Map.of("destinationType", "jakarta.jms.Queue", "destination", queue);
            case ARTEMIS, ARTEMIS_JDBC ->
                Map.of("destinationType", "jakarta.jms.Queue", "destinationLookup", ArtemisSetup.jndiName(this, queue));
            case BROKERLESS -> Map.of();
        };
    }

    /** Returns the activation property that sets a bean's number of sessions. */
    String sessionsProperty() {
        return this == BROKERLESS ? "sessions" : "maxSession";
    }
}
