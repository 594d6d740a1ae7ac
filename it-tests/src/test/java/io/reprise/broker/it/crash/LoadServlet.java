package io.reprise.broker.it.crash;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Random;

/**
 * Controls the load through POST requests. {@code /on} and {@code /off} set the {@link LoadSwitch}. {@code /publish}
 * publishes until the switch is off or the server dies. {@code /fill} publishes a given number of messages. {@code /stall}
 * blocks one transaction in a {@link SenderPosition}.
 */
@WebServlet({"/on", "/off", "/publish", "/fill", "/stall"})
public class LoadServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;

    @Inject
    private transient LoadSwitch loadSwitch;

    @Inject
    private transient LoadPublisher publisher;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        switch (request.getServletPath()) {
            case "/on" -> loadSwitch.on();
            case "/off" -> loadSwitch.off();
            case "/publish" ->
                publisher.publishUntilOff(
                        request.getParameter("publisher"),
                        Integer.parseInt(request.getParameter("batch")),
                        new Random(Long.parseLong(request.getParameter("seed"))),
                        Boolean.parseBoolean(request.getParameter("lastResources")));
            case "/stall" ->
                publisher.stall(
                        request.getParameter("publisher"), SenderPosition.valueOf(request.getParameter("position")));
            default ->
                publisher.fill(
                        request.getParameter("topic"),
                        Integer.parseInt(request.getParameter("count")),
                        Integer.parseInt(request.getParameter("bytes")));
        }
    }
}
