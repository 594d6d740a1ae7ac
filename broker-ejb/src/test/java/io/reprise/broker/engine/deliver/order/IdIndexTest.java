package io.reprise.broker.engine.deliver.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.lang.ref.Reference;
import java.util.Set;
import org.junit.jupiter.api.Test;

class IdIndexTest {
    @Test
    void indexesShareOneLimit() {
        int step = IdIndex.GROWTH_MESSAGES;
        Message message = Message.to(TopicName.of("t")).correlationId("a").build();
        IdIndex first = new IdIndex(new FreeMessages(new Partitions()), 2L * step);
        IdIndex second = new IdIndex(new FreeMessages(new Partitions()), 2L * step);
        for (int msgId = 1; msgId <= step; msgId++) {
            assertThat(first.add(4, msgId, message)).isTrue();
            assertThat(second.add(4, msgId, message)).isTrue();
        }

        assertThat(second.add(4, step + 1, message)).isFalse();
        Reference.reachabilityFence(first);
    }

    @Test
    void aFullIndexLeavesTheRemainingMessagesToTheScan() {
        FreeMessages free = new FreeMessages(new Partitions());
        IdIndex index = new IdIndex(free, 2);
        Message other = Message.to(TopicName.of("q")).correlationId("other").build();
        long[] wanted = IdIndex.hashes(Set.of("wanted"));
        for (long msgId = 1; msgId <= 4; msgId++) {
            free.add(4, msgId);
            assertThat(index.add(4, msgId, other)).isEqualTo(msgId <= 2);
        }

        assertThat(index.nextCandidate(wanted, 4, 0)).isEqualTo(3);
        assertThat(index.nextCandidate(wanted, 4, 3)).isEqualTo(4);

        index.remove(4, 1);
        assertThat(index.add(4, 3, other)).isTrue();
        assertThat(index.nextCandidate(wanted, 4, 0)).isEqualTo(4);
    }
}
