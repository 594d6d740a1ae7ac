package io.reprise.broker.ra.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TransactionCheckTest {
    @ParameterizedTest
    @CsvSource({
        "SAVEPOINT, 1305, SAVEPOINT reprise_start does not exist, true, true",
        "SAVEPOINT, 1305, SAVEPOINT reprise_start existiert nicht, true, true",
        "SAVEPOINT, 1305, PROCEDURE reprise.write_commit_slot does not exist, true, false",
        "SAVEPOINT, 1305, PROCEDUREreprise.write_commit_slot不存在, true, false",
        "SAVEPOINT, 1644, The broker of this database has not granted that lease, true, false",
        "IN_TRANSACTION, 1644, The broker of this database has not granted that lease, false, true",
        "IN_TRANSACTION, 1644, The broker of this database has not granted that lease, true, false",
        "IN_TRANSACTION, 1370, execute command denied, false, false"
    })
    void distinguishesAnEndedTransactionFromARefusal(
            TransactionCheck check, int code, String message, boolean inTransaction, boolean ended)
            throws SQLException {
        SQLException explained = check.explain(new SQLException(message, "42000", code), connection(inTransaction));

        assertThat(TransactionCheck.reportsEndedTransaction(explained)).isEqualTo(ended);
    }

    @Test
    void refusesAStatementWhoseTokenItCannotWithhold() {
        assertThatIllegalArgumentException().isThrownBy(() -> TransactionCheck.IN_TRANSACTION.addTo("CALL other(?)"));
    }

    private static Connection connection(boolean inTransaction) {
        ResultSet row = SlotDatabase.stub(ResultSet.class, (method, unused) -> method.equals("next") || inTransaction);
        Statement statement = SlotDatabase.stub(Statement.class, (method, unused) -> row);
        return SlotDatabase.stub(Connection.class, (method, unused) -> statement);
    }
}
