package io.reprise.broker.it.erasure;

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
import java.sql.Statement;
import javax.sql.DataSource;

/** Sends a pair of marked messages in one shared transaction, and so through a slot. */
@WebServlet("/send")
public class SlotSender extends HttpServlet {
    static final String DATASOURCE = "java:jboss/datasources/Audit";
    private static final long serialVersionUID = 1L;

    @Resource
    private transient UserTransaction transaction;

    @Resource(lookup = DATASOURCE)
    private transient DataSource database;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient ConnectionFactory factory;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            transaction.begin();
            try (Connection connection = database.getConnection();
                    Statement statement = connection.createStatement();
                    JMSContext context = factory.createContext()) {
                statement.execute("DO 1");
                Marked.pair("jms", request.getParameter("place")).forEach(message -> message.send(context));
            }
            transaction.commit();
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }
}
