package io.reprise.broker.engine.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import io.reprise.broker.model.spi.transfer.ImportedMessage;
import io.reprise.broker.model.spi.transfer.Transfers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An imported message can have its original in the same entry, which an erasure rewrites. */
class ErasureOfImportsTest extends ErasureFixture {
    @Test
    void theUploadOfAnImportedBatchStaysUntilItIsErased() {
        Message large = of(GONE, "t")
                .bytes(("x".repeat(300_000) + KEPT).getBytes(StandardCharsets.UTF_8))
                .build();
        broker.transfers()
                .add(
                        new EndpointKey(EndpointKind.QUEUE, "q"),
                        List.of(new ImportedMessage(large, 0, Optional.empty(), false)),
                        new CommitTicket(1, 2));

        pass(3);
        assertThat(isStored(KEPT)).isTrue();

        erase(CUSTOMER);
        assertGone();
    }

    @Test
    void erasesImportedAndHeldMessagesAndKeepsTheirNeighbours() {
        EndpointKey queue = new EndpointKey(EndpointKind.QUEUE, "q");
        Transfers transfers = broker.transfers();
        transfers.hold(queue);
        publishBoth("t");
        transfers.add(
                queue,
                Stream.of(GONE, KEPT)
                        .map(customer -> new ImportedMessage(of(customer, "t").build(), 0, Optional.empty(), false))
                        .toList(),
                new CommitTicket(1, 2));

        erase(CUSTOMER);
        transfers.release(queue);

        assertGone();
        assertThat(drain("q")).containsExactly(KEPT, KEPT);
    }
}
