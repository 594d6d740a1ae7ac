package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Runs the server-side part of a {@link Workloads workload}, and responds with a {@link Measured#line}. */
@WebServlet("/measure")
public class MeasuringServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final long DRAIN_NANOS = Duration.ofSeconds(60).toNanos();

    @Resource(name = "jms/factory")
    private transient ConnectionFactory factory;

    @Resource
    private transient ManagedThreadFactory threads;

    @Override
    protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            Measured measured = measure(request);
            response.setContentType("text/plain");
            response.getWriter().write(measured.line());
        } catch (Exception failure) {
            throw new ServletException(failure);
        }
    }

    private Measured measure(HttpServletRequest request) throws Exception {
        Window window = Window.after(
                Duration.ofMillis(number(request, "warmUpMillis")), Duration.ofMillis(number(request, "windowMillis")));
        Load load = new Load(number(request, "threads"), window);
        String destination = request.getParameter("destination");
        int messages = number(request, "messages");
        int bodyBytes = number(request, "bytes");
        Callable<Sender> sender = () -> new Sender(factory, destination, messages, bodyBytes);
        String action = request.getParameter("action");
        return switch (action) {
            case "send" -> load.run(threads, sender::call);
            case "context" -> load.run(threads, () -> contextPerSend(destination, bodyBytes));
            case "deliver" -> deliver(load, sender::call, number(request, "ahead"));
            case "pace" -> pace(load, sender, number(request, "rate"));
            case "fill" -> fill(sender.call(), number(request, "count"), window);
            case "await" -> {
                awaitDrained(Received.HERE, number(request, "count"));
                yield Measured.NOTHING;
            }
            case "listen" -> listen(window);
            default -> throw new IllegalArgumentException("Unknown action " + action);
        };
    }

    private Load.Step contextPerSend(String queue, int bodyBytes) {
        byte[] body = new byte[bodyBytes];
        Destination destination;
        try (JMSContext context = factory.createContext()) {
            destination = context.createQueue(queue);
        }
        return () -> {
            try (JMSContext context = factory.createContext()) {
                context.createProducer().send(destination, body);
            }
            return 1;
        };
    }

    private Measured pace(Load load, Callable<Sender> sender, int perSecond) throws Exception {
        long intervalNanos = TimeUnit.SECONDS.toNanos(load.threads()) / perSecond;
        deliver(load, () -> new PacedSender(sender.call(), intervalNanos), Integer.MAX_VALUE);
        return Received.HERE.latencies();
    }

    private static Measured fill(Sender sender, int count, Window window) throws JMSException {
        Received.HERE.begin(window, Integer.MAX_VALUE);
        try (sender) {
            int sent = 0;
            while (sent < count) {
                sent += sender.run();
            }
        }
        if (Received.HERE.total() > 0) {
            throw new IllegalStateException("The bean received messages while its queue was paused");
        }
        return Measured.NOTHING;
    }

    /** Counts the messages that the beans receive during the window, without sending any. */
    private static Measured listen(Window window) {
        Received.HERE.begin(window, Integer.MAX_VALUE);
        while (window.toNanos() - System.nanoTime() > 0) {
            LockSupport.parkNanos(window.toNanos() - System.nanoTime());
        }
        return new Measured(Received.HERE.perSecond(), 0, 0);
    }

    private Measured deliver(Load load, Load.StepFactory sender, int ahead) throws Exception {
        Received received = Received.HERE;
        received.begin(load.window(), ahead);
        Measured senders = load.run(threads, () -> new LimitedSender(sender.make(), received));
        awaitDrained(received, received.sent());
        return senders.withPerSecond(received.perSecond());
    }

    /**
     * Waits until the beans have received as many messages as were sent. Nothing crashes here, so the counts must be
     * equal.
     */
    private static void awaitDrained(Received received, long sent) {
        long deadline = System.nanoTime() + DRAIN_NANOS;
        while (received.total() < sent && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(1_000_000);
        }
        if (received.total() != sent) {
            throw new IllegalStateException("sent " + sent + ", received " + received.total());
        }
    }

    private static int number(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }
}
