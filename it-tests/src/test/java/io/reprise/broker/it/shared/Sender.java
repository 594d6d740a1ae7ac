package io.reprise.broker.it.shared;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import javax.sql.DataSource;

/** Enlists the database before the broker. With {@code early=true}, it opens its connection before the transaction begins. */
@WebServlet("/order")
public class Sender extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Resource
    private transient UserTransaction transaction;

    @Resource(lookup = Shop.LOCAL)
    private transient DataSource database;

    @Resource(lookup = Shop.FACTORY)
    private transient ConnectionFactory factory;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String name = request.getParameter("name");
        try (Connection early = Boolean.parseBoolean(request.getParameter("early")) ? database.getConnection() : null) {
            transaction.begin();
            if (early == null) {
                Shop.insert(database, name);
            } else {
                Shop.insert(early, name);
            }
            Shop.send(factory, name);
            transaction.commit();
            response.getWriter().print("committed");
        } catch (Exception e) {
            response.getWriter().print(e.getClass().getSimpleName());
        }
    }
}
