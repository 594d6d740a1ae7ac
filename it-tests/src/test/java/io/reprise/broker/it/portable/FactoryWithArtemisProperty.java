package io.reprise.broker.it.portable;

import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;

/** A definition that names Reprise's adapter, and still has the connector of its time on Artemis. */
@JMSConnectionFactoryDefinition(
        name = CommandCases.OWN_FACTORY,
        resourceAdapter = "broker-ear.ear#broker-rar.rar",
        properties = {"connectionMode=managed", "connector=in-vm"})
@WebServlet("/factory")
public class FactoryWithArtemisProperty extends HttpServlet {
    private static final long serialVersionUID = 1L;
}
