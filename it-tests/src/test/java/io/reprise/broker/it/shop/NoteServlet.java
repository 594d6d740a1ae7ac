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
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/** A sender: it sends a message and inserts a row, in one transaction. A note with an {@code id} goes to a queue of its own. */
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
    protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String id = Objects.requireNonNullElse(request.getParameter("id"), "");
        try {
            transaction.begin();
            if (Boolean.parseBoolean(request.getParameter("insertFirst"))) {
                insert(id);
                send(id);
            } else {
                send(id);
                insert(id);
            }
            transaction.commit();
        } catch (Exception failure) {
            throw new IOException(failure);
        }
    }

    ConnectionFactory factory() {
        return broker;
    }

    private void send(String id) {
        try (JMSContext jms = factory().createContext()) {
            jms.createProducer().send(jms.createQueue(NOTES + id), "note");
        }
    }

    private void insert(String id) throws SQLException {
        try (Connection connection = database.getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO notes VALUES (?)")) {
            insert.setInt(1, id.isEmpty() ? 0 : Integer.parseInt(id));
            insert.executeUpdate();
        }
    }
}
