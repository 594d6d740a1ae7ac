package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.ScalingBroker.micros;
import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.search.MessageSearch;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the groups of dead letters cost; see docs/design/BENCHMARK.md. */
@Tag("bench")
class DeadLetterScalingTest {
    private static final int LETTERS = Integer.getInteger("bench.deadLetters", 1_000_000);
    private static final int SOURCES = 10;
    private static final int CAUSES = 5;
    private static final int PER_COMMIT = 500;
    private static final Duration ENOUGH = Duration.ofMinutes(10);

    private final ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY);

    private record Micros(double repeated, double afterChange, double newestPage) {}

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void groupsAreExactAndARepeatedRequestDoesNotGrowWithTheQueue() {
        broker.createQueues("q", 0, SOURCES);
        fill(LETTERS / 10);
        Micros small = measure(LETTERS / 10);
        fill(LETTERS - LETTERS / 10);
        Micros large = measure(LETTERS);

        assertThat(large.repeated()).isLessThan(2 * small.repeated());
        assertThat(large.afterChange()).isLessThan(2 * small.afterChange());
        assertThat(large.newestPage()).isLessThan(2 * small.newestPage());
    }

    private void fill(int count) {
        for (int commit = 0; commit < count / PER_COMMIT; commit++) {
            fail("q" + commit % SOURCES, PER_COMMIT);
        }
    }

    private void fail(String queue, int count) {
        broker.publish(count, count, n -> ScalingBroker.toQueue(queue, 20).build());
        EndpointDispatch dispatch = broker.core().dispatchOf(broker.core().endpoint(EndpointKind.QUEUE, queue));
        for (MessageView message : messages(queue).after(0, count)) {
            String customer = Long.toString(message.msgId(), Character.MAX_RADIX);
            String frame = "com.shop.Orders.book(Orders.java:" + message.msgId() % CAUSES + ")";
            dispatch.failures()
                    .record(
                            message.msgId(),
                            new DeliveryFailure(
                                    "com.shop.Refused", "Unknown customer " + customer, frame, List.of(), 0, ""));
        }
        assertThat(messages(queue).deadLetter("")).isEqualTo(count);
    }

    private Micros measure(long letters) {
        broker.reopen();
        String label = letters + " dead letters, ";
        EndpointMessages dead = messages(EndpointName.DEAD_MESSAGE_QUEUE.text());
        Runnable count = () -> dead.countDeadLetters(DeadLetterFilter.NONE, ENOUGH);
        long heapBefore = heapWithoutCache();
        report(label + "first count, s", ScalingBroker.seconds(count));
        report(label + "index, B per letter", (double) (heapWithoutCache() - heapBefore) / letters);
        Micros costs = new Micros(
                report(label + "repeated count, µs", micros(0.5, 3_000, count)),
                report(label + "count after a change, µs", microsAfterChange(dead, count)),
                report(label + "newest 25 of a source, µs", micros(0.5, 3_000, () -> dead.twinsOf(newest(dead, 25)))));
        assertThat(dead.countDeadLetters(DeadLetterFilter.NONE, ENOUGH).groups())
                .extracting(DeadLetterGroup::messages)
                .hasSize(SOURCES * CAUSES)
                .containsOnly(letters / SOURCES / CAUSES);
        return costs;
    }

    private double microsAfterChange(EndpointMessages dead, Runnable count) {
        double[] all = new double[200];
        for (int i = 0; i < all.length; i += 2) {
            fail("q0", 1);
            all[i] = ScalingBroker.seconds(count);
            dead.deleteOne(newest(dead, 1).get(0));
            all[i + 1] = ScalingBroker.seconds(count);
        }
        Arrays.sort(all);
        return 1e6 * all[all.length / 2];
    }

    private static List<Long> newest(EndpointMessages dead, int count) {
        return dead
                .find(new DeadLetterFilter("q0", ""), new MessageSearch("", Long.MAX_VALUE, count, ENOUGH), true)
                .messages()
                .stream()
                .map(MessageView::msgId)
                .toList();
    }

    private long heapWithoutCache() {
        broker.core().reader().clear();
        return ScalingBroker.heapBytes();
    }

    private EndpointMessages messages(String queue) {
        return broker.engine().administration.messages(EndpointKind.QUEUE, queue);
    }
}
