package io.reprise.broker.it.setup;

import jakarta.annotation.Resource;
import jakarta.ejb.ActivationConfigProperty;
import jakarta.ejb.MessageDriven;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import javax.sql.DataSource;

/** The second team of docs/production.md, with XA and no settings for failures. Nothing uses the queue that it declares. */
@JMSDestinationDefinition(name = "java:app/jms/badges", interfaceName = "jakarta.jms.Queue", destinationName = "badges")
@MessageDriven(
        activationConfig = {
            @ActivationConfigProperty(propertyName = "destination", propertyValue = "hires"),
            @ActivationConfigProperty(propertyName = "vpn", propertyValue = "hr")
        })
public class HrTeamBean implements MessageListener {
    @Resource(lookup = "java:jboss/datasources/Hr")
    DataSource database;

    @Resource(lookup = "java:/jms/RepriseVpn/hr")
    ConnectionFactory broker;

    @Override
    public void onMessage(Message message) {
        TeamWork.process(message, database, broker);
    }
}
