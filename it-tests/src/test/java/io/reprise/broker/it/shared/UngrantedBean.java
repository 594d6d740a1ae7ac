package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.sql.SQLException;
import javax.sql.DataSource;

@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "shop-ungranted"),
            @ActivationConfigProperty(propertyName = "autoCreate", propertyValue = "true"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = Shop.UNGRANTED),
            @ActivationConfigProperty(propertyName = "sharedDataSourceRequired", propertyValue = "false")
        })
public class UngrantedBean implements MessageListener {
    @Resource(lookup = Shop.UNGRANTED)
    private DataSource database;

    @Override
    public void onMessage(Message message) {
        try {
            Shop.insert(database, "ungranted");
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }
}
