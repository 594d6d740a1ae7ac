package io.reprise.broker.ra.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PendingSubscriptionsTest {
    private final PendingSubscriptions pending = new PendingSubscriptions(Duration.ZERO, Duration.ofHours(1));

    @Test
    void aDeploymentWaitsForItsBeanEvenAfterAConnectionHasGivenUp() throws InterruptedException {
        pending.add("own", "shop.NewsBean#1");
        pending.await();
        Thread deployment = new Thread(pending::awaitInDeployment);
        deployment.start();
        await().until(() -> deployment.getState() == Thread.State.TIMED_WAITING);

        pending.add("later", "shop.NewsBean#2");
        pending.remove("own");

        deployment.join();
        assertThat(pending.isEmpty()).isFalse();
    }
}
