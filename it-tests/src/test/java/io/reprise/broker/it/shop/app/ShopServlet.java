package io.reprise.broker.it.shop.app;

import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Takes orders and urgent cancellations, one on each line of a POST. A GET returns the number of failed calls to the mail service. */
@WebServlet({"/orders", "/cancellations", "/failed-calls"})
public class ShopServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    @JMSConnectionFactory(ShopBean.FACTORY)
    transient JMSContext jms;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        for (String line : request.getReader().lines().toList()) {
            switch (request.getServletPath()) {
                case "/orders" -> jms.createProducer().send(jms.createQueue(OrderBean.QUEUE), line);
                default ->
                    jms.createProducer().setPriority(9).send(jms.createQueue(UpdateBean.QUEUE), "cancel " + line);
            }
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.getWriter().print(MailBean.FAILED_CALLS.get());
    }
}
