package io.reprise.broker.it.demo;

import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /late/received?run=…&count=…} streams one line for each message of that run that {@link LateJoiner}
 * receives. It ends when the expected count is reached and no more arrive. The last line is a {@link LateResult}.
 */
@WebServlet("/received")
public class LateServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final long RECEIVE_TIMEOUT_MILLIS = 30_000;
    private static final long QUIET_MILLIS = 500;

    @Inject
    private transient Receipts receipts;

    @Override
    protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
        response.setContentType("text/plain; charset=utf-8");
        ReceiptCounter counter = new ReceiptCounter(request.getParameter("run"));
        try {
            streamReceipts(counter, Integer.parseInt(request.getParameter("count")), response.getWriter());
            response.getWriter()
                    .println(new LateResult(
                                    counter.countFor(LateJoiner.QUEUE), counter.inOrder(), counter.ofEarlierRuns())
                            .line());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void streamReceipts(ReceiptCounter counter, int count, PrintWriter out) throws InterruptedException {
        @Nullable Receipt receipt = receipts.next(RECEIVE_TIMEOUT_MILLIS);
        while (receipt != null) {
            if (counter.add(receipt)) {
                out.println(receipt.line());
            }
            // After the last expected message, wait briefly to detect unexpected ones.
            receipt =
                    receipts.next(counter.countFor(LateJoiner.QUEUE) >= count ? QUIET_MILLIS : RECEIVE_TIMEOUT_MILLIS);
        }
    }
}
