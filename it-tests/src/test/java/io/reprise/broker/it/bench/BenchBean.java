package io.reprise.broker.it.bench;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** The deployed beans. Each has its own queue. */
enum BenchBean {
    SINGLE(CountingBean.class, 1, 1),
    STANDARD(CountingBean.class, 15, 1),
    WIDE(CountingBean.class, 45, 1),
    DUPS_OK(CountingBean.class, 15, 1),
    BATCH(CountingBean.class, 15, 100),
    XA(InsertingBean.class, 15, 1),
    SECOND_XA(InsertingBean.class, 15, 1),
    SHARED(InsertingBean.class, 15, 1),
    XA_BATCH(InsertingBean.class, 15, 100),
    FORWARD(RelayingBean.class, 15, 1),
    LATENCY(TimingBean.class, 15, 1);

    private final Class<?> type;
    private final int sessions;
    private final int messagesPerTransaction;

    BenchBean(Class<?> type, int sessions, int messagesPerTransaction) {
        this.type = type;
        this.sessions = sessions;
        this.messagesPerTransaction = messagesPerTransaction;
    }

    Class<?> type() {
        return type;
    }

    int sessions() {
        return sessions;
    }

    String queue() {
        return "bench-" + name().toLowerCase(Locale.ROOT);
    }

    /** Enough senders that the sessions do not wait for them. */
    int senders() {
        return Math.max(2, sessions * 4 / 3);
    }

    Map<String, String> activation(Peer peer) {
        Map<String, String> properties = new HashMap<>(peer.activation(queue(), sessions));
        if (peer == Peer.REPRISE) {
            properties.put("maxMessagesPerTransaction", String.valueOf(messagesPerTransaction));
        }
        if (this == SHARED && peer == Peer.REPRISE) {
            properties.put("sharedDataSource", "java:jboss/datasources/" + peer.dataSource());
        }
        if (this == SHARED && peer == Peer.BROKERLESS) {
            properties.put("enlists", "false");
        }
        if (this == DUPS_OK) {
            properties.put("acknowledgeMode", "Dups-ok-acknowledge");
        }
        return properties;
    }
}
