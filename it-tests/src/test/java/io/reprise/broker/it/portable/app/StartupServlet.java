package io.reprise.broker.it.portable.app;

import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Prints the messages that were sent during the latest start. */
@WebServlet("/announcements")
public class StartupServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    private StartupSender sender;

    @Override
    protected void run(String text, PrintWriter out) throws JMSException {
        sender.announcements().forEach(out::println);
    }
}
