package io.reprise.broker.ra.wire;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs one connection's blocking calls off its event loop, one at a time and in order. Event loop only. */
final class BlockingCalls {
    private static final System.Logger LOG = SafeLogger.of(BlockingCalls.class);

    private final Executor loop;
    private final Runnable sizeChanged;
    private final ArrayDeque<Runnable> calls = new ArrayDeque<>(1);

    BlockingCalls(Executor loop, Runnable sizeChanged) {
        this.loop = loop;
        this.sizeChanged = sizeChanged;
    }

    int size() {
        return calls.size();
    }

    <T> void add(Executor pool, Supplier<T> work, Consumer<T> onSuccess, Consumer<BrokerException> onFailure) {
        calls.add(() -> CompletableFuture.supplyAsync(work, pool)
                .whenComplete((result, failure) -> loop.execute(() -> finish(
                        failure == null
                                ? () -> onSuccess.accept(result)
                                : () -> onFailure.accept(asBrokerException(failure))))));
        if (calls.size() == 1) {
            calls.element().run();
        }
        sizeChanged.run();
    }

    private void finish(Runnable callback) {
        try {
            callback.run();
        } finally {
            calls.remove();
            if (!calls.isEmpty()) {
                calls.element().run();
            }
            sizeChanged.run();
        }
    }

    private static BrokerException asBrokerException(Throwable completion) {
        if (completion.getCause() instanceof BrokerException known) {
            return known;
        }
        LOG.log(System.Logger.Level.ERROR, "A client's request failed unexpectedly", completion);
        return new BrokerException(ErrorCode.INTERNAL_ERROR, WireConnection.INTERNAL_ERROR, completion);
    }
}
