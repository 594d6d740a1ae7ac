package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.concurrent.ManagedScheduledExecutorService;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.concurrent.CompletableFuture;

/** Occupies every thread of the server's default executors, from its first request until it is undeployed. */
@WebServlet("/occupy")
@SuppressWarnings("NullAway.Init") // the container injects before it calls
public class BusyExecutorsServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    private final transient CompletableFuture<Boolean> undeployed = new CompletableFuture<>();

    @Resource
    private transient ManagedExecutorService executor;

    @Resource
    private transient ManagedScheduledExecutorService scheduler;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response) {
        // WildFly gives each executor two threads per processor.
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors(); i++) {
            executor.execute(undeployed::join);
            scheduler.execute(undeployed::join);
        }
    }

    @Override
    public void destroy() {
        undeployed.complete(true);
    }
}
