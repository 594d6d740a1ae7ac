package io.reprise.broker.it.demo;

import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /demo/run} publishes the week's events, tagged with the run id in {@code ?run=…}. The response streams
 * one line for each message received. Its last line holds the counts, in the format of {@link
 * DemonstrationResult#parse}.
 */
@WebServlet("/run")
public class DemonstrationServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long RECEIVE_TIMEOUT_MILLIS = 30_000;
    private static final long QUIET_MILLIS = 500;

    @Inject
    private transient Receipts receipts;

    @Inject
    private transient EarthquakePublisher publisher;

    @Resource
    private transient ManagedExecutorService executor;

    @Override
    protected synchronized void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        try {
            String run = Optional.ofNullable(request.getParameter("run"))
                    .orElseGet(() -> UUID.randomUUID().toString());
            write(response.getWriter(), run(run, response.getWriter()).line());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException failure) {
            write(response.getWriter(), "failed: " + failure.getCause());
        }
    }

    private DemonstrationResult run(String run, PrintWriter out) throws InterruptedException, ExecutionException {
        receipts.clear();
        ReceiptCounter counter = new ReceiptCounter(run);
        Future<Integer> published = executor.submit(() -> publisher.publish(run));
        while (true) {
            // After the last expected message, wait briefly to detect unexpected ones.
            @Nullable
            Receipt receipt = receipts.next(isComplete(published, counter) ? QUIET_MILLIS : RECEIVE_TIMEOUT_MILLIS);
            if (receipt == null) {
                return result(published.isDone() ? published.get() : -1, counter);
            }
            if (counter.add(receipt)) {
                write(out, receipt.line());
            }
        }
    }

    private static boolean isComplete(Future<Integer> published, ReceiptCounter counter)
            throws InterruptedException, ExecutionException {
        return published.isDone()
                && counter.countFor(AllEarthquakes.QUEUE) >= published.get()
                && counter.countFor(StrongEarthquakes.QUEUE) >= DemonstrationResult.STRONG;
    }

    private static DemonstrationResult result(int published, ReceiptCounter counter) {
        return new DemonstrationResult(
                published,
                counter.countFor(AllEarthquakes.QUEUE),
                counter.countFor(StrongEarthquakes.QUEUE),
                counter.inOrder(),
                counter.ofEarlierRuns());
    }

    private static void write(PrintWriter out, String line) {
        out.println(line);
        out.flush();
    }
}
