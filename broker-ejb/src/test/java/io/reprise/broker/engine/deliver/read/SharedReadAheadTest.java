package io.reprise.broker.engine.deliver.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.Latches;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.vpn.TestVpn;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reader's read-ahead is blocked in the database, while a second reader needs one of its entries. */
class SharedReadAheadTest {
    private static final int MESSAGES = 10;

    private final TestVpn broker = TestVpn.start();
    private final MessageReader reader = broker.core().reader();
    private final AtomicInteger reads = new AtomicInteger();
    private final CountDownLatch answer = new CountDownLatch(1);

    @BeforeEach
    void readTheFirstMessageOfAColdBacklog() {
        broker.createQueue("q", "t");
        IntStream.rangeClosed(1, MESSAGES)
                .forEach(i -> broker.publish("t", "m" + i).orThrow());
        broker.awaitCommitter();
        reader.clear();
        assertThat(reader.read(1)).isNotNull();
    }

    @AfterEach
    void close() {
        answer.countDown();
        broker.close();
    }

    @Test
    void theSecondReaderWaitsForThatRead() {
        blockReadsAndThen(() -> {});
        List<CompletableFuture<Void>> readers =
                List.of(startBlocked(() -> assertReads(2)), startBlocked(() -> assertReads(5)));

        answer.countDown();

        readers.forEach(CompletableFuture::join);
        assertThat(reads).hasValue(1);
    }

    @Test
    void aFailureReachesBothAndTheNextReadSucceeds() {
        blockReadsAndThen(() -> {
            throw new StoreUnavailableException("unavailable", new IOException("cut"));
        });
        List<CompletableFuture<Void>> readers =
                List.of(startBlocked(() -> assertReads(2)), startBlocked(() -> assertReads(5)));

        answer.countDown();

        readers.forEach(failed -> assertThatThrownBy(failed::join).hasCauseInstanceOf(StoreUnavailableException.class));
        broker.script.onRead(() -> {});
        assertReads(5);
    }

    /** An erasure relies on this [LOG.md L41]. */
    @Test
    void clearingTheCacheAlsoForgetsThatRead() {
        blockReadsAndThen(() -> {});
        List<CompletableFuture<Void>> calls = List.of(startBlocked(() -> assertReads(2)), startBlocked(reader::clear));

        answer.countDown();

        calls.forEach(CompletableFuture::join);
        assertThat(reader.cached(5)).isNull();
    }

    private void assertReads(long msgId) {
        assertThat(reader.decode(Objects.requireNonNull(reader.read(msgId))).body())
                .asString()
                .isEqualTo("m" + msgId);
    }

    private void blockReadsAndThen(Runnable outcome) {
        broker.script.onRead(() -> {
            reads.incrementAndGet();
            Latches.await(answer);
            outcome.run();
        });
    }

    private CompletableFuture<Void> startBlocked(Runnable work) {
        return CompletableFuture.runAsync(work, task -> {
            Thread thread = new Thread(task);
            thread.start();
            Awaitility.await().until(() -> reads.get() > 0 && LockSupport.getBlocker(thread) != null);
        });
    }
}
