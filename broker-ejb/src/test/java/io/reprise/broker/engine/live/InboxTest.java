package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
    private final Inbox inbox = new Inbox(Inbox.Bounds.DEFAULT, new LiveCounters());

    /** If an event appeared in two batches, every subscriber could receive its message twice. */
    @Test
    void anEventAddedAfterAnEmptyTakeIsOnlyInTheNextBatch() {
        List<LoopEvent> first = inbox.take();

        inbox.addTask(() -> {});
        List<LoopEvent> second = inbox.take();

        assertThat(first).isEmpty();
        assertThat(second).hasSize(1);
    }
}
