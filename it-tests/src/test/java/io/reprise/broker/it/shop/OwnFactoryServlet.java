package io.reprise.broker.it.shop;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;

/** Sends through a factory that XA recovery never scans. */
@WebServlet("/own")
@JMSConnectionFactoryDefinition(
        name = "java:app/jms/own",
        resourceAdapter = "broker-ear.ear#broker-rar.rar",
        properties = "connectionMode=managed")
public class OwnFactoryServlet extends NoteServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:app/jms/own")
    transient ConnectionFactory own;

    @Override
    ConnectionFactory factory() {
        return own;
    }
}
