package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/**
 * Base class of servlets that run the command in {@code GET ?do=…} with the application's connection factory. The
 * response is the command's result, or a description of its exception.
 */
public abstract class CommandServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /** The receive timeout. */
    static final long TIMEOUT_MILLIS = 10_000;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    transient ConnectionFactory factory;

    @Resource
    transient UserTransaction transaction;

    @Override
    protected final void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        response.getWriter().print(execute(request));
    }

    private String execute(HttpServletRequest request) {
        try {
            return run(request.getParameter("do"), request);
        } catch (Exception e) {
            return describeFailure(e);
        }
    }

    /** Runs the command and returns its result. */
    abstract String run(String command, HttpServletRequest request) throws Exception;

    /** Returns the response text for a command that threw. */
    String describeFailure(Exception e) {
        return e.getClass().getSimpleName() + ": " + e.getMessage();
    }
}
