package io.reprise.broker.it.console;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import jakarta.ejb.EJB;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Leaves a send in doubt. The XID has a foreign format, so the server's recovery does not resolve it. */
@WebServlet("/prepare")
public class PrepareServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @EJB(lookup = RoutingSpi.JNDI_NAME)
    private transient @Nullable RoutingSpi routing;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
        Message message =
                Message.to(TopicName.queueTopic(request.getParameter("queue"))).build();
        Objects.requireNonNull(routing)
                .connect(Caller.application("default"))
                .prepare(new BranchId(7, new byte[] {1}, new byte[] {2}), WorkUnit.publishing(message))
                .orThrow();
    }
}
