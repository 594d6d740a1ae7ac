package io.reprise.broker.model.testing;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property the seed of {@link Seeds} and the default time-out of Jupiter tests. It is registered as
 * a service, so it applies in every module that depends on this test jar.
 */
public final class PropertyDefaults implements AroundPropertyHook {
    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (context.attributes().seed().isEmpty()) {
            context.attributes().setSeed(Long.toString(Seeds.seed()));
        }
        // This mode ignores the failures that jqwik recorded in earlier runs; the seed set above still applies.
        context.attributes().setAfterFailure(AfterFailureMode.RANDOM_SEED);
        return executeWithin(Waits.testTimeout(), property);
    }

    /** Interrupts the test thread at the time-out, as Jupiter does. jqwik's state is bound to that thread. */
    private static PropertyExecutionResult executeWithin(Duration timeout, PropertyExecutor property) {
        CompletableFuture<Boolean> expired =
                new CompletableFuture<Boolean>().completeOnTimeout(true, timeout.toMillis(), TimeUnit.MILLISECONDS);
        CompletableFuture<Void> interrupted = expired.thenRun(Thread.currentThread()::interrupt);
        PropertyExecutionResult result;
        try {
            result = property.execute();
        } finally {
            expired.cancel(false);
        }
        if (expired.isCancelled()) {
            return result;
        }
        interrupted.join();
        Thread.interrupted();
        return result.mapToFailed(new AssertionError(
                "The property timed out after " + timeout, result.throwable().orElse(null)));
    }
}
