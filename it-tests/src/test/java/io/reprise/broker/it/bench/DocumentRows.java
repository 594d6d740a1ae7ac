package io.reprise.broker.it.bench;

import io.reprise.broker.it.bench.BenchRow.Kind;
import java.util.stream.Stream;

/** The rows with bodies of the size of real documents. */
final class DocumentRows {
    private static final Traffic MEDIUM = traffic(Content.DOCUMENT, 100_000, 4);
    private static final Traffic LARGE = traffic(Content.DOCUMENT, 1_000_000, 2);

    private DocumentRows() {}

    static Stream<BenchRow> all() {
        return Stream.of(
                rate("document-10k-4", "Documents of 10 KB, 4 senders", traffic(Content.DOCUMENT, 10_000, 4)),
                rate("document-40k-8", "Documents of 40 KB, 8 senders", traffic(Content.DOCUMENT, 40_000, 8)),
                rate("document-100k-4", "Documents of 100 KB, 4 senders", MEDIUM),
                rate("document-100k-1", "Documents of 100 KB, 1 sender", traffic(Content.DOCUMENT, 100_000, 1)),
                rate("document-1m-2", "Documents of 1 MB, 2 senders", LARGE),
                rate("random-100k-4", "100 KB of random bytes, 4 senders", traffic(Content.RANDOM, 100_000, 4)),
                neighbour("document-neighbour", "A send of 1 KiB beside documents of 100 KB", MEDIUM),
                neighbour("document-neighbour-1m", "A send of 1 KiB beside documents of 1 MB", LARGE));
    }

    private static Traffic traffic(Content content, int bodyBytes, int senders) {
        return Traffic.to(BenchBean.READING.queue(), senders).withBody(content, bodyBytes);
    }

    private static BenchRow rate(String name, String workload, Traffic traffic) {
        return new BenchRow(name, workload, Kind.RATE, workloads -> workloads.deliver(traffic)).besideBareJdbc(traffic);
    }

    private static BenchRow neighbour(String name, String workload, Traffic load) {
        return new BenchRow(name, workload, Kind.LATENCY, workloads -> workloads.sendBeside(load));
    }
}
