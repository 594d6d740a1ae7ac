package io.reprise.broker.web.undertow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoginQueueTest {
    @Test
    void loginsRunInOrderAndARefusedOneTakesNoPlace() {
        LoginQueue queue = new LoginQueue(1, 3);
        var running = queue.enter();
        var cancelled = queue.enter();
        var second = queue.enter();
        var third = queue.enter();
        assertThat(queue.enter()).isCompletedWithValue(false);

        queue.cancel(running);
        queue.cancel(cancelled);
        queue.leave();

        assertThat(running).isCompletedWithValue(true);
        assertThat(cancelled).isCompletedWithValue(false);
        assertThat(second).isCompletedWithValue(true);
        assertThat(third).isNotDone();
        queue.leave();
        queue.leave();
        assertThat(queue.enter()).isCompletedWithValue(true);
        assertThat(queue.enter()).isNotDone();
    }
}
