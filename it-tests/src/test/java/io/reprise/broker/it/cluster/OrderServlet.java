package io.reprise.broker.it.cluster;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** {@code /plain?order=} sends an order. {@code /xa?order=} does so in a two-phase transaction. Neither retries. */
@WebServlet({"/plain", "/xa"})
public class OrderServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient @Nullable ConnectionFactory factory;

    @Resource(lookup = "java:jboss/datasources/Shop")
    private transient @Nullable DataSource shop;

    @Resource
    private transient @Nullable UserTransaction transaction;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        String order = request.getParameter("order");
        if (request.getServletPath().equals("/plain")) {
            send(order);
            return;
        }
        try {
            Objects.requireNonNull(transaction).begin();
            send(order);
            store(order);
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    private void send(String order) {
        try (JMSContext context = Objects.requireNonNull(factory).createContext()) {
            context.createProducer().send(context.createTopic(OrderBean.TOPIC), order);
        }
    }

    private void store(String order) throws SQLException {
        try (Connection connection = Objects.requireNonNull(shop).getConnection();
                PreparedStatement insert = connection.prepareStatement("INSERT INTO placed VALUES (?)")) {
            insert.setString(1, order);
            insert.executeUpdate();
        }
    }
}
