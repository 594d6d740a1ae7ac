package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import java.sql.SQLException;
import javax.sql.DataSource;

@Stateless
public class RowWriter {
    @Resource(lookup = "java:jboss/datasources/" + OwnTransactionBean.REQUIRES_NEW)
    private DataSource database;

    @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
    public void insert(String name) throws SQLException {
        Shop.insert(database, name);
    }
}
