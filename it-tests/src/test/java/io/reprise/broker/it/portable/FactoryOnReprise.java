package io.reprise.broker.it.portable;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** Defines the compared application's own factories on Reprise. */
@JMSConnectionFactoryDefinition(
        name = "java:app/comparison/own",
        interfaceName = "jakarta.jms.QueueConnectionFactory",
        resourceAdapter = "broker-ear.ear#broker-rar.rar",
        properties = "connectionMode=managed")
@JMSConnectionFactoryDefinition(
        name = "java:app/comparison/topics",
        interfaceName = "jakarta.jms.TopicConnectionFactory",
        resourceAdapter = "broker-ear.ear#broker-rar.rar",
        properties = "connectionMode=managed")
@WebServlet("/factory")
public class FactoryOnReprise extends HttpServlet {
    private static final long serialVersionUID = 1L;
}
