package io.reprise.broker.it.crash;

import java.sql.Connection;
import java.sql.SQLException;

/** The database that holds the {@link EffectTable}. */
interface EffectDatabase {
    Connection connect() throws SQLException;
}
