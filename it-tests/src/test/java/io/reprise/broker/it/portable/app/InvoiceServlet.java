package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.transaction.UserTransaction;
import java.io.PrintWriter;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Inserts a row and sends a message in one XA transaction, first rolled back and then committed; prints the rows. */
@WebServlet("/invoice")
public class InvoiceServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/JmsXA")
    private ConnectionFactory factory;

    @Resource(lookup = "java:/queue/invoices")
    private Queue invoices;

    @Resource(lookup = "java:jboss/datasources/Invoices")
    private DataSource database;

    @Resource
    private UserTransaction transaction;

    @Override
    protected void run(String text, PrintWriter out) throws Exception {
        transaction.begin();
        insertAndSend(text + " rolled back");
        transaction.rollback();
        transaction.begin();
        insertAndSend(text + " committed");
        transaction.commit();
        try (var connection = database.getConnection();
                var select = connection.prepareStatement("SELECT description FROM invoice WHERE description LIKE ?")) {
            select.setString(1, text + "%");
            try (var rows = select.executeQuery()) {
                while (rows.next()) {
                    out.println(rows.getString(1));
                }
            }
        }
    }

    private void insertAndSend(String text) throws SQLException, JMSException {
        try (var connection = database.getConnection();
                var insert = connection.prepareStatement("INSERT INTO invoice VALUES (?)")) {
            insert.setString(1, text);
            insert.executeUpdate();
        }
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            session.createProducer(invoices).send(session.createTextMessage(text));
        }
    }
}
