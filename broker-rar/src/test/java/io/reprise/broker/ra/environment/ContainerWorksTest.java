package io.reprise.broker.ra.environment;

import static io.reprise.broker.model.testing.Waits.SOON_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.work.Work;
import jakarta.resource.spi.work.WorkManager;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.Timer;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ContainerWorksTest {
    @Test
    void submitsATaskAgainAfterTheWorkManagerThrewAnError() throws Exception {
        AtomicBoolean failed = new AtomicBoolean();
        WorkManager manager = proxy(WorkManager.class, (self, method, arguments) -> {
            if (!failed.getAndSet(true)) {
                throw new OutOfMemoryError("unable to create native thread");
            }
            ((Work) arguments[0]).run();
            return null;
        });
        WorkManagerExecutor works = new WorkManagerExecutor(proxy(
                BootstrapContext.class,
                (self, method, arguments) -> method.getReturnType() == Timer.class ? new Timer(true) : manager));
        CountDownLatch ran = new CountDownLatch(1);

        try {
            works.execute(ran::countDown);

            assertThat(ran.await(SOON_SECONDS, TimeUnit.SECONDS)).isTrue();
        } finally {
            works.stop();
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
