package io.reprise.broker.it.bench;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Runs the server-side part of a {@link Workloads workload}, and responds with a {@link LoadResult#line}. */
@WebServlet("/measure")
public class MeasuringServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient Map<String, Bodies> bodiesByKind = new HashMap<>();

    @Resource(name = "jms/factory")
    private transient ConnectionFactory factory;

    @Resource
    private transient ManagedThreadFactory threads;

    @Resource
    private transient UserTransaction transaction;

    @Override
    protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            LoadResult measured = measure(request);
            response.setContentType("text/plain");
            response.getWriter().write(measured.line());
        } catch (Exception failure) {
            throw new ServletException(failure);
        }
    }

    private LoadResult measure(HttpServletRequest request) throws Exception {
        Window window = Window.after(
                Duration.ofMillis(intParameter(request, "warmUpMillis")),
                Duration.ofMillis(intParameter(request, "windowMillis")));
        Load load = new Load(intParameter(request, "threads"), window);
        String destination = request.getParameter("destination");
        int messages = intParameter(request, "messages");
        int bodyBytes = intParameter(request, "bytes");
        int deliveryMode = intParameter(request, "deliveryMode");
        Callable<Sender> sender = withContent(
                Content.valueOf(request.getParameter("content")),
                bodyBytes,
                () -> new Sender(factory, destination, messages, bodyBytes).withDeliveryMode(deliveryMode));
        Supplier<WebRequests> requests = () -> new WebRequests(factory, destination, bodyBytes, deliveryMode);
        String action = request.getParameter("action");
        return switch (action) {
            case "prepare" -> LoadResult.EMPTY;
            case "send" -> load.run(threads, sender::call);
            case "context" -> load.run(threads, () -> requests.get().sending());
            case "insert" -> {
                DataSource orders = dataSource(request.getParameter("dataSource"));
                yield load.run(threads, () -> requests.get().insertingAndSending(transaction, orders));
            }
            case "request" -> load.run(threads, () -> requests.get().requesting());
            case "deliver" -> deliver(load, sender::call, intParameter(request, "ahead"));
            case "neighbour" ->
                sendBeside(
                        request.getParameter("neighbour"),
                        window,
                        () -> deliver(load, sender::call, intParameter(request, "ahead")));
            case "table" -> {
                TableQueue table = new TableQueue(dataSource(TableQueue.DATASOURCE), bodyBytes);
                yield table.withWorkers(
                        intParameter(request, "workers"),
                        threads,
                        () -> deliver(load, table::sender, intParameter(request, "ahead")));
            }
            case "pace" -> pace(load, sender, intParameter(request, "rate"));
            case "fill" -> fill(sender.call(), intParameter(request, "count"), window);
            case "await" -> {
                ReceiveCounter.INSTANCE.awaitExactly(intParameter(request, "count"));
                yield LoadResult.EMPTY;
            }
            case "listen" -> listen(window);
            default -> throw new IllegalArgumentException("Unknown action " + action);
        };
    }

    /** Only the first request for a content and size builds the bodies. The action {@code prepare} does nothing else. */
    private Callable<Sender> withContent(Content content, int bodyBytes, Callable<Sender> sender) {
        if (content == Content.ZEROS) {
            return sender;
        }
        Bodies bodies =
                bodiesByKind.computeIfAbsent(content + "-" + bodyBytes, unused -> new Bodies(content, bodyBytes));
        return () -> sender.call().withBodies(bodies);
    }

    /** Returns the durations of one thread's sends to the queue, with the rate of the load. */
    private LoadResult sendBeside(String queue, Window window, Callable<LoadResult> load) throws Exception {
        FutureTask<LoadResult> neighbour = new FutureTask<>(() ->
                new Load(1, window).run(threads, () -> new Sender(factory, queue, 1, Sender.BODY_BYTES)));
        threads.newThread(neighbour).start();
        double perSecond = load.call().perSecond();
        return neighbour.get().withPerSecond(perSecond);
    }

    /** A datasource is not injected, because the cluster's nodes have none. */
    @SuppressWarnings("BanJNDI") // Only the benchmark's own names, on its own server.
    private static DataSource dataSource(String name) throws NamingException {
        return InitialContext.doLookup("java:jboss/datasources/" + name);
    }

    private LoadResult pace(Load load, Callable<Sender> sender, int perSecond) throws Exception {
        long intervalNanos = TimeUnit.SECONDS.toNanos(load.threads()) / perSecond;
        deliver(load, () -> new PacedSender(sender.call(), intervalNanos), Integer.MAX_VALUE);
        return ReceiveCounter.INSTANCE.latencies();
    }

    private static LoadResult fill(Sender sender, int count, Window window) throws JMSException {
        ReceiveCounter.INSTANCE.begin(window, Integer.MAX_VALUE);
        try (sender) {
            int sent = 0;
            while (sent < count) {
                sent += sender.run();
            }
        }
        if (ReceiveCounter.INSTANCE.total() > 0) {
            throw new IllegalStateException("The bean received messages while its queue was paused");
        }
        return LoadResult.EMPTY;
    }

    /** Counts the messages that the beans receive during the window, without sending any. */
    private static LoadResult listen(Window window) {
        ReceiveCounter.INSTANCE.begin(window, Integer.MAX_VALUE);
        while (window.toNanos() - System.nanoTime() > 0) {
            LockSupport.parkNanos(window.toNanos() - System.nanoTime());
        }
        return new LoadResult(ReceiveCounter.INSTANCE.perSecond(), 0, 0);
    }

    private LoadResult deliver(Load load, Load.StepFactory sender, int maxAhead) throws Exception {
        ReceiveCounter received = ReceiveCounter.INSTANCE;
        received.begin(load.window(), maxAhead);
        LoadResult senders = load.run(threads, () -> new LimitedSender(sender.create(), received));
        received.awaitExactly(received.sent());
        return senders.withPerSecond(received.perSecond());
    }

    private static int intParameter(HttpServletRequest request, String name) {
        return Integer.parseInt(request.getParameter(name));
    }
}
