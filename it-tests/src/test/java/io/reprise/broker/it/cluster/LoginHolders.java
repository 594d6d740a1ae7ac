package io.reprise.broker.it.cluster;

import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Holds logins in the server: {@code /send?user=&factory=} opens a session once, and then keeps sending on it. */
@WebServlet("/send")
public class LoginHolders extends HttpServlet {
    static final String PASSWORD = "a-Password-1";
    static final String QUEUE = "held";

    private static final long serialVersionUID = 1L;

    private final transient Map<String, Held> byQuery = new HashMap<>();

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient @Nullable ConnectionFactory pooled;

    @Resource(lookup = "java:/jms/RepriseUnmanagedConnectionFactory")
    private transient @Nullable ConnectionFactory unmanaged;

    private record Held(Connection connection, Session session) {}

    @Override
    protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            Held held = byQuery.get(request.getQueryString());
            if (held == null) {
                ConnectionFactory factory =
                        Objects.requireNonNull(request.getParameter("factory").equals("pooled") ? pooled : unmanaged);
                Connection connection = factory.createConnection(request.getParameter("user"), PASSWORD);
                held = new Held(connection, connection.createSession());
                byQuery.put(request.getQueryString(), held);
            }
            Session session = held.session();
            session.createProducer(session.createTopic("t")).send(session.createTextMessage("x"));
            response.getWriter().print("sent");
        } catch (JMSException refused) {
            response.getWriter().print(refused);
        }
    }
}
