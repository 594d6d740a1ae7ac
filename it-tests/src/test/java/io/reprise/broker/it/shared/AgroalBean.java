package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Requires a non-XA datasource of Agroal, which presents it to the transaction manager as an XA resource. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop-agroal"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = Shop.AGROAL)
        })
public class AgroalBean implements MessageListener {
    @Resource(lookup = Shop.AGROAL)
    private DataSource database;

    @Resource(lookup = Shop.FACTORY)
    private ConnectionFactory factory;

    @Override
    public void onMessage(Message message) {
        try {
            Shop.insert(database, Shop.RETRIES);
            Shop.send(factory, Shop.RETRIES);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
