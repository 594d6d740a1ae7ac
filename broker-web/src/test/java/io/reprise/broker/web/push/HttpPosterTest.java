package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that an aborted request leaks no connection. */
@Timeout(120)
class HttpPosterTest {
    /** Enough requests to cover either winner of the race between the two threads that handle a request. */
    private static final int POSTS = 1_000;

    @Test
    void abortedRequestClosesItsConnection() throws IOException {
        Semaphore received = new Semaphore(0);
        RawTarget.Responder neverRespond = (nth, out) -> {
            received.release();
            return true;
        };
        try (RawTarget silent = new RawTarget(neverRespond);
                HttpPoster poster = new HttpPoster(Thread::new)) {
            for (int nth = 1; nth <= POSTS; nth++) {
                CompletableFuture<PostOutcome> outcome = new CompletableFuture<>();
                Runnable abort = poster.post(
                        new PostRequest(
                                false,
                                "localhost",
                                InetAddress.getLoopbackAddress(),
                                silent.port(),
                                "/",
                                List.of(),
                                new byte[] {1}),
                        outcome::complete);
                received.acquireUninterruptibly();

                abort.run();

                assertThat(outcome.join()).isInstanceOf(PostOutcome.Failed.class);
            }
            PushFixture.eventually(() -> silent.openConnections() == 0);
            assertThat(silent.connections()).isEqualTo(POSTS);
        }
    }
}
