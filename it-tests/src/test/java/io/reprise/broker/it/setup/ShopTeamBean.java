package io.reprise.broker.it.setup;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** The shop of docs/production.md, with shared transactions and no settings for failures. */
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "orders"),
            @ActivationConfigProperty(propertyName = "sharedDataSource", propertyValue = "java:jboss/datasources/Shop")
        })
public class ShopTeamBean implements MessageListener {
    @Resource(lookup = "java:jboss/datasources/Shop")
    DataSource database;

    @Resource
    ConnectionFactory broker;

    @Override
    public void onMessage(Message message) {
        TeamWork.process(message, database, broker);
    }
}
