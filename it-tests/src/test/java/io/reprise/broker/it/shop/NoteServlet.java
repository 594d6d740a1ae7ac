package io.reprise.broker.it.shop;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import javax.sql.DataSource;

/** A sender: it sends a message and then inserts a row, in one transaction. */
@WebServlet("/")
public class NoteServlet extends HttpServlet {
    static final String NOTES = "notes";
    private static final long serialVersionUID = 1L;

    @Resource(lookup = FaultyShop.DATASOURCE)
    transient DataSource database;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    transient ConnectionFactory broker;

    @Resource
    transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            transaction.begin();
            try (JMSContext jms = broker.createContext()) {
                jms.createProducer().send(jms.createQueue(NOTES), "note");
            }
            try (Connection connection = database.getConnection();
                    Statement insert = connection.createStatement()) {
                insert.execute("INSERT INTO notes VALUES (1)");
            }
            transaction.commit();
        } catch (Exception failure) {
            throw new IOException(failure);
        }
    }
}
