package io.reprise.broker.it.portable;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** Defines the compared application's own factories on Artemis. */
@JMSConnectionFactoryDefinition(
        name = "java:app/comparison/own",
        interfaceName = "jakarta.jms.QueueConnectionFactory",
        properties = "connectors=in-vm")
@JMSConnectionFactoryDefinition(
        name = "java:app/comparison/topics",
        interfaceName = "jakarta.jms.TopicConnectionFactory",
        properties = "connectors=in-vm")
@WebServlet("/factory")
public class FactoryOnArtemis extends HttpServlet {
    private static final long serialVersionUID = 1L;
}
