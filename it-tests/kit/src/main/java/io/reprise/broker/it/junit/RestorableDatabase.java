package io.reprise.broker.it.junit;

import java.sql.Connection;
import java.sql.SQLException;

/** An application's database in a {@linkplain TestBroker#rehearseRecovery rehearsal}. Implement it for one that is not the kit's own. */
public interface RestorableDatabase {
    /** Opens a connection, which the caller closes. The rehearsal compares the tables of its current schema. */
    Connection connect() throws SQLException;

    /** Takes a backup, and replaces any earlier one. */
    void backUp();

    /** Restores the latest backup. */
    void restore();
}
