package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.spi.access.LoginWatch;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.web.broker.BrokerSource;
import io.reprise.broker.web.error.ServletErrors;
import io.reprise.broker.web.security.Callers;
import io.reprise.broker.web.security.RequestRoles;
import io.reprise.broker.web.security.Roles;
import io.reprise.broker.web.undertow.ClientConnection;
import io.reprise.broker.web.undertow.EventStreamRetry;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.concurrent.Executor;

/** Streams the messages of subjects (topics) asynchronously as server-sent events at {@code /rest/subscribe}. See docs/live-http.md. */
final class SubscribeServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    /**
     * Disables buffering, so that each event goes straight to the connection. A buffer would cost memory for each
     * connection, and Undertow's holds data that a flush could not write until the next event.
     */
    private static final int NO_BUFFER_BYTES = 1;

    private final transient BrokerSource source;
    private final transient LiveConnections connections;
    private final transient Executor executor;

    SubscribeServlet(BrokerSource source, LiveConnections connections, Executor executor) {
        this.source = source;
        this.connections = connections;
        this.executor = executor;
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            requireClient(request);
            open(StreamQuery.read(request, source), request, response);
        } catch (BrokerException refusal) {
            if (EventStreamRetry.isWanted(request.getHeader("Last-Event-ID"), request.getHeader("Accept"))
                    && refusal.code().httpStatus() == HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
                setStreamHeaders(response);
                response.getOutputStream().write(EventStreamRetry.body(refusal.code()));
            } else {
                ServletErrors.writeProblem(response, refusal);
            }
        }
    }

    private static void setStreamHeaders(HttpServletResponse response) {
        response.setContentType(EventStreamRetry.CONTENT_TYPE);
        response.setHeader("Cache-Control", "no-store");
        response.setHeader("X-Accel-Buffering", "no");
    }

    /** Rejects HEAD. The default implementation runs a GET without a body, which would never end. */
    @Override
    protected void doHead(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.sendError(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
    }

    /** @throws BrokerException ACCESS_DENIED */
    static void requireClient(HttpServletRequest request) {
        if (!RequestRoles.inAnyVpn(Roles.CLIENT, Roles.ADMIN)) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED,
                    request.getMethod() + " " + request.getRequestURI() + ": the user lacks the required role");
        }
    }

    private void open(StreamQuery query, HttpServletRequest request, HttpServletResponse response) throws IOException {
        LiveSubjects live = Callers.vpn(source, query.vpn(), request).live();
        LoginWatch login = Callers.watch(request, query.vpn());
        EventStream stream = new EventStream(
                connections,
                executor,
                new StreamMemory.Client(MemoryBudget.of(source.broker()), ClientConnection.current()));
        stream.subscribe(live, query.subscription(), request.getRemoteUser() + "@" + request.getRemoteAddr(), login);
        response.setBufferSize(NO_BUFFER_BYTES);
        setStreamHeaders(response);
        AsyncContext context = request.startAsync();
        context.setTimeout(0);
        stream.start(context, response.getOutputStream());
    }
}
