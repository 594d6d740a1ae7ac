package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Shares an XA datasource whose driver reconnects by itself. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop-xa-failover"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = Shop.XA_FAILOVER)
        })
public class XaFailoverBean implements MessageListener {
    @Resource(lookup = Shop.XA_FAILOVER)
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        try {
            Shop.insert(database, Shop.RETRIES);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
