package io.reprise.broker.engine.commit;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.state.Recovery;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.LogEntry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryRangeTest {
    private final InMemoryVpnStore store = InMemoryVpnStore.create("v");
    private final AtomicInteger queries = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"5000, 100, 2", "1000, 10000, 3", "1000, 50000, 8"})
    void readsSmallLogEntriesInLargePages(int lastCommitNo, int bodyBytes, int pages) {
        byte[] body = new byte[bodyBytes];
        for (long commitNo = 2; commitNo <= lastCommitNo; commitNo++) {
            store.append(new LogEntry(
                    "v", commitNo, store.epoch(), commitNo, 0, 0, 0, 0, bodyBytes, EntryCodec.emptyHead(), body));
        }
        List<Long> read = new ArrayList<>();

        new HistoryRange(countingQueries(), Recovery.recover(store).state(), 1, VpnSettings.DEFAULTS, 0)
                .forEach(entry -> read.add(entry.commitNo()));

        assertThat(read)
                .isEqualTo(LongStream.rangeClosed(2, lastCommitNo).boxed().toList());
        assertThat(queries).as("each page is read twice").hasValue(2 * pages);
    }

    private VpnStore countingQueries() {
        return (VpnStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {VpnStore.class}, (proxy, method, arguments) -> {
                    queries.incrementAndGet();
                    return method.invoke(store, arguments);
                });
    }
}
