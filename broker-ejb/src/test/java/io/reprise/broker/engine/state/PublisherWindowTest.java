package io.reprise.broker.engine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.state.PublisherWindow.SequenceStatus;
import io.reprise.broker.model.message.MalformedWireException;
import java.time.Duration;
import java.util.TreeSet;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** Tests the duplicate detection window: a publisher's highest sequence number and the 1,024 below it. */
class PublisherWindowTest {
    @Test
    void emptyWindowReportsASequenceAsNew() {
        assertThat(new PublisherWindow().statusOf(0)).isEqualTo(SequenceStatus.NEW);
    }

    @Test
    void remembersTheHighestAndEachOfThe1024BelowIt() {
        PublisherWindow window = new PublisherWindow();
        window.accept(1);
        window.accept(2);

        window.accept(1_025);

        assertThat(window.statusOf(1_025)).isEqualTo(SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(1)).as("1,024 below the highest").isEqualTo(SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(2)).isEqualTo(SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(3)).isEqualTo(SequenceStatus.NEW);
        assertThat(window.statusOf(0)).as("1,025 below the highest").isEqualTo(SequenceStatus.BELOW_WINDOW);
    }

    /** Advancing the window one number at a time would block the commit thread indefinitely. */
    @Test
    void jumpsToTheLargestSequenceQuickly() {
        PublisherWindow window = new PublisherWindow();
        window.accept(3);

        Assertions.assertTimeoutPreemptively(Duration.ofSeconds(20), () -> window.accept(Long.MAX_VALUE));

        assertThat(window.statusOf(Long.MAX_VALUE)).isEqualTo(SequenceStatus.ACCEPTED);
        assertThat(window.statusOf(Long.MAX_VALUE - 1)).isEqualTo(SequenceStatus.NEW);
        assertThat(window.statusOf(3)).isEqualTo(SequenceStatus.BELOW_WINDOW);
        assertThat(reloaded(window).statusOf(Long.MAX_VALUE)).isEqualTo(SequenceStatus.ACCEPTED);
    }

    @Property
    void behavesLikeASetThatDropsSequencesBelowTheWindow(@ForAll("steps") int[] steps) {
        PublisherWindow window = new PublisherWindow();
        TreeSet<Long> accepted = new TreeSet<>();
        for (int step : steps) {
            long sequence = Math.max(0, (accepted.isEmpty() ? 0 : accepted.last()) + step);
            window.accept(sequence);
            accepted.add(sequence);
        }

        PublisherWindow reloaded = reloaded(window);

        long highest = accepted.last();
        for (long sequence = Math.max(0, highest - 1_030); sequence < highest + 3; sequence++) {
            SequenceStatus expected = sequence < highest - 1_024
                    ? SequenceStatus.BELOW_WINDOW
                    : accepted.contains(sequence) ? SequenceStatus.ACCEPTED : SequenceStatus.NEW;
            assertThat(window.statusOf(sequence)).isEqualTo(expected);
            assertThat(reloaded.statusOf(sequence)).isEqualTo(expected);
        }
    }

    @Provide
    Arbitrary<int[]> steps() {
        return Arbitraries.frequencyOf(
                        net.jqwik.api.Tuple.of(6, Arbitraries.integers().between(1, 3)),
                        net.jqwik.api.Tuple.of(3, Arbitraries.integers().between(-1_100, 0)),
                        net.jqwik.api.Tuple.of(1, Arbitraries.integers().between(900, 3_000)))
                .array(int[].class)
                .ofMinSize(1)
                .ofMaxSize(60);
    }

    @Test
    void rejectsARowThatIsTooLong() {
        assertThatThrownBy(() -> PublisherWindow.load(1, new byte[129], 1)).isInstanceOf(MalformedWireException.class);
    }

    private static PublisherWindow reloaded(PublisherWindow window) {
        return PublisherWindow.load(window.highest(), window.serialize(), 1);
    }
}
