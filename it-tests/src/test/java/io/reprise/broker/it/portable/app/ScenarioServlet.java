package io.reprise.broker.it.portable.app;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;

/** POST runs a scenario with the parameter {@code text}. GET lists the texts that the application has received. */
public abstract class ScenarioServlet extends HttpServlet {
    static final long RECEIVE_TIMEOUT_MILLIS = 30_000;
    private static final long serialVersionUID = 1L;

    protected abstract void run(String text, PrintWriter out) throws Exception;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws ServletException {
        try {
            run(request.getParameter("text"), response.getWriter());
        } catch (Exception e) {
            throw new ServletException(e);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        Received.all().forEach(response.getWriter()::println);
    }
}
