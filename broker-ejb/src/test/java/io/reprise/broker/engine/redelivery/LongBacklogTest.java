package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the queries that read a backlog page by page, and their bounds. */
class LongBacklogTest extends QueueFixture {

    @Test
    void allDeadLettersAreGrouped() {
        publishMany(10_007);
        messages("q").deadLetter("");

        List<DeadLetterGroup> groups = messages(DMQ)
                .countDeadLetters(DeadLetterFilter.NONE, Duration.ofMinutes(5))
                .groups();

        assertThat(groups).extracting(DeadLetterGroup::messages).containsExactly(10_007L);
    }

    @Test
    void aCauseOnALaterPageHasItsOwnGroup() {
        broker.createQueue("other", "u");
        publishMany(1_200);
        broker.publish("u", "last").orThrow();
        messages("q").deadLetter("");
        messages("other").deadLetter("");

        assertThat(messages(DMQ)
                        .countDeadLetters(DeadLetterFilter.NONE, Duration.ofMinutes(5))
                        .groups())
                .allMatch(group -> group.sample().isPresent())
                .extracting(DeadLetterGroup::messages)
                .containsExactly(1_200L, 1L);
    }

    @Test
    void twinsOnDifferentPagesNameEachOther() {
        ReplicationGroupMsgId id = new ReplicationGroupMsgId(broker.originBits(), publish("twice"));
        publishMany(1_200);
        messages("q").copyFrom("q", id);
        messages("q").deadLetter("");
        long first = Collections.min(broker.messageIdsOn(DMQ));
        long last = Collections.max(broker.messageIdsOn(DMQ));

        assertThat(messages(DMQ).twinsOf(List.of(first, last))).isEqualTo(Map.of(first, last, last, first));
    }

    @Test
    void aDeadLetterOnALaterPageIsCopiedByItsOriginalId() {
        publishMany(1_000);
        ReplicationGroupMsgId id = new ReplicationGroupMsgId(broker.originBits(), publish("wanted"));
        messages("q").deadLetter("");

        messages("q").copyFrom(DMQ, id);

        assertThat(drain("q")).containsExactly("wanted");
    }
}
