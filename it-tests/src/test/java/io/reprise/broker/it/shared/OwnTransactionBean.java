package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.EJB;
import jakarta.ejb.EJBException;
import jakarta.ejb.MessageDriven;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import javax.sql.DataSource;

/** Inserts a row in a transaction without the broker. The message says how that begins, and each way has a datasource that nothing else uses. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = OwnTransactionBean.QUEUE),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true")
        })
@TransactionManagement(TransactionManagementType.BEAN)
public class OwnTransactionBean implements MessageListener {
    static final String QUEUE = "shop-own-transaction";
    static final String BEGIN_FIRST = "BeginFirst";
    static final String CONNECT_FIRST = "ConnectFirst";
    static final String REQUIRES_NEW = "RequiresNew";

    @Resource(lookup = "java:jboss/datasources/" + BEGIN_FIRST)
    private DataSource beginFirst;

    @Resource(lookup = "java:jboss/datasources/" + CONNECT_FIRST)
    private DataSource connectFirst;

    @Resource
    private UserTransaction transaction;

    @EJB
    private RowWriter writer;

    @Override
    public void onMessage(Message message) {
        try {
            switch (message.getBody(String.class)) {
                case BEGIN_FIRST -> {
                    transaction.begin();
                    Shop.insert(beginFirst, BEGIN_FIRST);
                    transaction.commit();
                }
                case CONNECT_FIRST -> {
                    try (Connection connection = connectFirst.getConnection()) {
                        transaction.begin();
                        Shop.insert(connection, CONNECT_FIRST);
                        transaction.commit();
                    }
                }
                default -> writer.insert(REQUIRES_NEW);
            }
        } catch (Exception e) {
            throw new EJBException(e);
        }
    }
}
