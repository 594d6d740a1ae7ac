package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.state.index.IndexInternals;
import io.reprise.broker.engine.state.index.IndexPaging;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Pages an index out in segments of one block. Message n is in commit n + 1. */
class IndexPagingTest {
    private final VpnStateFixture fixture = new VpnStateFixture();

    @Test
    void cacheEvictsTheLeastRecentlyUsedSegment() {
        int segments = IndexInternals.MAX_CACHED_SEGMENTS + 1;
        EntryIndex index = pageOut(segments);

        IntStream.range(0, segments - 1).forEach(segment -> index.find(messageIn(segment)));
        index.find(messageIn(0));
        index.find(messageIn(segments - 1));

        assertThat(IntStream.range(0, segments)
                        .filter(segment ->
                                !index.findInMemory(messageIn(segment)).exists()))
                .containsExactly(1);
    }

    @Test
    void rewriteOfAPagedOutEntryReachesItsRow() {
        long commitNo = pageOut(2).find(messageIn(1)).commitNo();
        fixture.checkpointCopier().entryRewritten(commitNo, new EntryUsage(7, 67, 67, 1, 8, false), false);

        assertThat(fixture.state().paging().prepareRelease()).isTrue();
        fixture.state().paging().release();
        fixture.checkpoint();
        fixture.crash();

        assertThat(fixture.state().entries().find(messageIn(1)).bodyBytes()).isEqualTo(7);
    }

    private static long messageIn(int segment) {
        return (long) segment * IndexInternals.ENTRIES_PER_BLOCK + 100;
    }

    private EntryIndex pageOut(int segments) {
        for (long msgId = 1; msgId <= messageIn(segments); msgId++) {
            fixture.commit(List.of(VpnStateFixture.message(msgId, true)));
        }
        fixture.checkpoint();
        IndexPaging paging = fixture.state().paging();
        for (int i = 0; i < segments; i++) {
            assertThat(paging.pageOut(
                            paging.nextGroup(0, fixture.durableTailFrom(), 1).orElseThrow()))
                    .isTrue();
        }
        fixture.checkpoint();
        fixture.crash();
        return fixture.state().entries();
    }
}
