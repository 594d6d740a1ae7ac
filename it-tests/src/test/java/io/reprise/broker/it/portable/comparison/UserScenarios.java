package io.reprise.broker.it.portable.comparison;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.util.List;

/** Two users in one transaction. The application's own user may do everything, and {@link #USER} may only send replies. */
public final class UserScenarios extends Scenarios {
    public static final String USER = "shop";
    public static final String PASSWORD = "a-Password-of-the-shop-1";
    public static final String OPEN_QUEUE = "comparison.replies";

    private final Queue unreadable = lookUp("java:/jms/queue/DLQ");

    @Override
    void run() {
        FactoryScenarios.factories().forEach((kind, source) -> {
            observe(kind + ", restricted user comes second and sends", () -> sendAsSecond(source, true));
            observe(kind + ", restricted user comes first, and the other sends", () -> sendAsSecond(source, false));
            observe(kind + ", restricted user comes second and reads", () -> readAsSecond(source, true));
            observe(kind + ", restricted user comes first, and the other reads", () -> readAsSecond(source, false));
            observe(kind + ", two users commit", () -> sendAsBoth(source, transaction::commit));
            observe(kind + ", two users roll back", () -> sendAsBoth(source, transaction::rollback));
        });
    }

    /** Returns the outcomes, and what was delivered. */
    private Object sendAsSecond(ConnectionFactory source, boolean restricted) throws Exception {
        List<String> outcomes = inTransaction(
                source, restricted, second -> second.createProducer().send(work, "m"));
        return List.of(outcomes, drain(work));
    }

    private Object readAsSecond(ConnectionFactory source, boolean restricted) throws Exception {
        return List.of(
                inTransaction(
                        source,
                        restricted,
                        second ->
                                second.createConsumer(unreadable, "unknown = 1").close()),
                inTransaction(
                        source,
                        restricted,
                        second -> second.createBrowser(unreadable)
                                .getEnumeration()
                                .hasMoreElements()));
    }

    private interface Work {
        void apply(JMSContext second) throws Exception;
    }

    /** Returns the outcomes of the second user's work and of the commit. The first user has used its session by then. */
    private List<String> inTransaction(ConnectionFactory source, boolean secondIsRestricted, Work action)
            throws Exception {
        transaction.begin();
        String outcome = outcome(() -> {
            try (JMSContext first = connect(source, !secondIsRestricted)) {
                first.createProducer().send(replies, "first");
                try (JMSContext second = connect(source, secondIsRestricted)) {
                    return attempt(() -> action.apply(second));
                }
            }
        });
        return List.of(outcome, attempt(transaction::commit));
    }

    private Object sendAsBoth(ConnectionFactory source, Action end) throws Exception {
        transaction.begin();
        try (JMSContext restricted = connect(source, true);
                JMSContext other = connect(source, false)) {
            restricted.createProducer().send(replies, "restricted");
            other.createProducer().send(work, "other");
        } finally {
            end.run();
        }
        return List.of(drain(replies), drain(work));
    }

    private static JMSContext connect(ConnectionFactory source, boolean restricted) {
        return restricted ? source.createContext(USER, PASSWORD) : source.createContext();
    }
}
