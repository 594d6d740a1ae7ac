package io.reprise.broker.it.bench;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The deployed beans. Each has its own queue. */
enum BenchBean {
    SINGLE(CountingBean.class, 1, 1),
    STANDARD(CountingBean.class, 15, 1),
    WIDE(CountingBean.class, 45, 1),
    DUPS_OK(CountingBean.class, 15, 1),
    DUPS_OK_SINGLE(CountingBean.class, 1, 1),
    DEFAULT_DUPS_OK(CountingBean.class),
    DEFAULT_XA(InsertingBean.class),
    BATCH(CountingBean.class, 15, 100),
    XA(InsertingBean.class, 15, 1),
    SECOND_XA(InsertingBean.class, 15, 1),
    SHARED(InsertingBean.class, 15, 1),
    XA_BATCH(InsertingBean.class, 15, 100),
    FORWARD(RelayingBean.class, 15, 1),
    LATENCY(TimingBean.class, 15, 1),
    READING(ReadingBean.class, 15, 1),
    SINGLE_NO_TX(CountingBean.class, 1, 1),
    AHEAD(CountingBean.class, 1, 1),
    AHEAD_NO_TX(CountingBean.class, 1, 1),
    AHEAD_PARALLEL(CountingBean.class),
    DEFAULT(CountingBean.class),
    DEFAULT_NO_TX(CountingBean.class),
    DEFAULT_LATENCY(TimingBean.class),
    FIRST_STAGE(FirstStageBean.class),
    SECOND_STAGE(SecondStageBean.class),
    REPLY(ReplyingBean.class);

    private static final int UNSET = 0;
    private static final int ARTEMIS_DEFAULT_SESSIONS = 15;

    private final Class<?> type;
    private final int sessions;
    private final int messagesPerTransaction;

    /** A bean that leaves its sessions and its pool to the server. */
    BenchBean(Class<?> type) {
        this(type, UNSET, 1);
    }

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

    boolean hasDefaultSessions() {
        return sessions == UNSET;
    }

    boolean isTransacted() {
        return !isDupsOk()
                && !Set.of(SINGLE_NO_TX, AHEAD_NO_TX, AHEAD_PARALLEL, DEFAULT_NO_TX)
                        .contains(this);
    }

    private boolean isDupsOk() {
        return Set.of(DUPS_OK, DUPS_OK_SINGLE, DEFAULT_DUPS_OK).contains(this);
    }

    String queue() {
        return "bench-" + name().toLowerCase(Locale.ROOT);
    }

    /** Enough senders that the sessions do not wait for them. */
    int senders() {
        return Math.max(2, (hasDefaultSessions() ? ARTEMIS_DEFAULT_SESSIONS : sessions) * 4 / 3);
    }

    Map<String, String> activation(Peer peer) {
        Map<String, String> properties = new HashMap<>(peer.activation(queue()));
        if (!hasDefaultSessions()) {
            properties.put(peer.sessionsProperty(), String.valueOf(sessions));
        }
        if (Set.of(AHEAD, AHEAD_NO_TX, AHEAD_PARALLEL).contains(this) && peer == Peer.REPRISE) {
            properties.put("maxUnconfirmedMessages", "256");
        }
        if (peer == Peer.REPRISE) {
            properties.put("maxMessagesPerTransaction", String.valueOf(messagesPerTransaction));
        }
        if (this == SHARED && peer == Peer.REPRISE) {
            properties.put("sharedDataSource", "java:jboss/datasources/" + peer.dataSource());
        }
        if (this == SHARED && peer == Peer.BROKERLESS) {
            properties.put("enlists", "false");
        }
        if (isDupsOk()) {
            properties.put("acknowledgeMode", "Dups-ok-acknowledge");
        }
        return properties;
    }
}
