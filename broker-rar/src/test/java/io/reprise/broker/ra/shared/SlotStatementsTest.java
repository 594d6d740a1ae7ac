package io.reprise.broker.ra.shared;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.transaction.Transaction;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import org.junit.jupiter.api.Test;

/** The reasons why a datasource is not found in its transaction, on a server that does not list a transaction's resources. */
class SlotStatementsTest {
    private final Transaction transaction = answering(Transaction.class, 0);

    @Test
    void connectionOutsideTheTransactionNeedsJta() {
        assertThatThrownBy(() -> SlotStatements.resourceName(answering(Connection.class, true), transaction))
                .hasMessageContaining("set jta=true");
    }

    @Test
    void failedHookIsNotBlamedOnTheDataSource() {
        assertThatThrownBy(() -> SlotStatements.resourceName(answering(Connection.class, false), transaction))
                .hasMessageContainingAll("the hook transaction-resources", "getResources")
                .hasMessageNotContaining("jta=true");
    }

    private static <T> T answering(Class<T> type, Object answer) {
        return type.cast(Proxy.newProxyInstance(
                SlotStatementsTest.class.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answer));
    }
}
