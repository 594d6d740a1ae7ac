package io.reprise.broker.model.spi;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.Publisher;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a client's publishes in order on an executor, where encoding, uploads and a full commit queue may block. */
public final class QueuedPublisher implements Publisher {
    private static final long MAX_QUEUED_BYTES = 256 * 1024;
    private static final int REQUEST_OVERHEAD_BYTES = 256;

    private final Function<WorkUnit, PendingOutcome> submit;
    private final Function<WorkUnit, @Nullable PendingOutcome> trySubmit;
    private final Function<WorkUnit, Runnable> expect;
    private final Consumer<Message> publishDirect;
    private final SerialWork work;
    private final List<Request> queue = new ArrayList<>();
    private final List<Runnable> roomCallbacks = new ArrayList<>();
    private long queuedBytes;

    private record Request(long sizeBytes, Supplier<PendingOutcome> action, CompletableFuture<PendingOutcome> started)
            implements PendingOutcome {
        @Override
        public CommitOutcome await() {
            return started.join().await();
        }

        @Override
        public void whenSettled(Executor executor, Consumer<CommitOutcome> listener) {
            var unused = started.thenAccept(pending -> pending.whenSettled(executor, listener));
        }

        @Override
        public void whenDecided(Executor executor, Consumer<CommitOutcome> listener) {
            var unused = started.thenAccept(pending -> pending.whenDecided(executor, listener));
        }
    }

    /** Returns a publisher that saves the thread switch for a unit that cannot block and has nothing queued before it. */
    public static QueuedPublisher eager(Supplier<VpnSpi> vpn, Executor executor) {
        return new QueuedPublisher(
                unit -> vpn.get().submit(unit),
                unit -> vpn.get().trySubmit(unit),
                unit -> vpn.get().expect(unit),
                message -> vpn.get().live().publish(message),
                executor);
    }

    public QueuedPublisher(VpnSpi vpn, Executor executor) {
        this(vpn::submit, unit -> null, unit -> () -> {}, message -> vpn.live().publish(message), executor);
    }

    private QueuedPublisher(
            Function<WorkUnit, PendingOutcome> submit,
            Function<WorkUnit, @Nullable PendingOutcome> trySubmit,
            Function<WorkUnit, Runnable> expect,
            Consumer<Message> publishDirect,
            Executor executor) {
        this.submit = submit;
        this.trySubmit = trySubmit;
        this.expect = expect;
        this.publishDirect = publishDirect;
        this.work = new SerialWork(
                executor,
                () -> run(null),
                () -> run(new Rejected(ErrorCode.VPN_DOWN, "Not stored: the server is stopping")));
    }

    @Override
    public PendingOutcome submit(WorkUnit unit) {
        Runnable expected;
        try {
            PendingOutcome submitted = isIdle() ? trySubmit.apply(unit) : null;
            if (submitted != null) {
                return submitted;
            }
            expected = unit.isAnsweredAtAdmission() ? expect.apply(unit) : () -> {};
        } catch (RuntimeException e) {
            return failed(e);
        }
        Request request =
                add(unit.publishes().stream().mapToLong(MessageMemory::bytes).sum(), () -> submit.apply(unit));
        var unused = request.started().thenRun(expected);
        return request;
    }

    private synchronized boolean isIdle() {
        return queuedBytes == 0;
    }

    @Override
    public PendingOutcome publishDirect(Message message) {
        return add(MessageMemory.bytes(message), () -> {
            publishDirect.accept(message);
            return PendingOutcome.of(new CommitOutcome.Admitted(1));
        });
    }

    @Override
    public synchronized boolean hasRoom() {
        return queuedBytes < MAX_QUEUED_BYTES;
    }

    @Override
    public void whenRoom(Runnable callback) {
        synchronized (this) {
            if (!hasRoom()) {
                roomCallbacks.add(callback);
                return;
            }
        }
        callback.run();
    }

    private Request add(long sizeBytes, Supplier<PendingOutcome> action) {
        Request request = new Request(sizeBytes + REQUEST_OVERHEAD_BYTES, action, new CompletableFuture<>());
        synchronized (this) {
            queue.add(request);
            queuedBytes += request.sizeBytes();
        }
        work.signal();
        return request;
    }

    /** Runs all queued requests. If one times out waiting for the commit queue, the rest have waited as long and are rejected too. */
    private void run(@Nullable Rejected refusal) {
        AtomicReference<@Nullable Rejected> rejection = new AtomicReference<>(refusal);
        List<Request> batch = takeAll(queue);
        for (Request request : batch) {
            Rejected known = rejection.get();
            PendingOutcome pending = known == null ? start(request) : PendingOutcome.of(known);
            pending.whenDecided(Runnable::run, outcome -> {
                if (outcome instanceof Rejected rejected && rejected.code() == ErrorCode.BACK_PRESSURE) {
                    rejection.set(rejected);
                }
            });
            request.started().complete(pending);
        }
        free(batch).forEach(Runnable::run);
    }

    private static PendingOutcome start(Request request) {
        try {
            return request.action().get();
        } catch (RuntimeException e) {
            return failed(e);
        }
    }

    private static PendingOutcome failed(RuntimeException cause) {
        if (cause instanceof BrokerException refusal) {
            return PendingOutcome.refused(refusal);
        }
        SafeLogger.of(QueuedPublisher.class).log(System.Logger.Level.ERROR, "Publishing failed", cause);
        return PendingOutcome.of(new CommitOutcome.Unknown("Publishing failed; see the broker's log"));
    }

    private synchronized List<Runnable> free(List<Request> batch) {
        queuedBytes -= batch.stream().mapToLong(Request::sizeBytes).sum();
        return hasRoom() ? takeAll(roomCallbacks) : List.of();
    }

    private synchronized <T> List<T> takeAll(List<T> list) {
        List<T> all = List.copyOf(list);
        list.clear();
        return all;
    }
}
