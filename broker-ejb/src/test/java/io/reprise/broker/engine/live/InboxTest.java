package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class InboxTest {
    private final Inbox inbox = new Inbox(Inbox.Bounds.DEFAULT, new LiveCounters());

    /** An event that appears in two batches can be delivered to every subscriber twice. */
    @Test
    void anEventAddedAfterAnEmptyTakeIsOnlyInTheNextBatch() {
        List<LoopEvent> first = inbox.take();

        inbox.addTask(() -> {});
        List<LoopEvent> second = inbox.take();

        assertThat(first).isEmpty();
        assertThat(second).hasSize(1);
    }
}
