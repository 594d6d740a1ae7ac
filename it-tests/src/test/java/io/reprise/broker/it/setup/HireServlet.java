package io.reprise.broker.it.setup;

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
import javax.sql.DataSource;

/** Inserts a row and sends a message in one XA transaction, which no pause of the beans holds back. */
@WebServlet("/hire")
public class HireServlet extends HttpServlet {
    private static final long serialVersionUID = 1;

    @Resource(lookup = "java:jboss/datasources/Hr")
    transient DataSource database;

    @Resource(lookup = "java:/jms/RepriseVpn/hr")
    transient ConnectionFactory broker;

    @Resource
    transient UserTransaction transaction;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            transaction.begin();
            try (Connection connection = database.getConnection();
                    PreparedStatement insert = connection.prepareStatement("INSERT INTO request VALUES (?)");
                    JMSContext context = broker.createContext()) {
                insert.setString(1, request.getQueryString());
                insert.executeUpdate();
                context.createProducer().send(context.createQueue("hires"), request.getQueryString());
            }
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
