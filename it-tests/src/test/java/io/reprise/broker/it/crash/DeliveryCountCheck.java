package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Checks that each {@code JMSXDeliveryCount} equals the number of times that beans have received the message. A kill
 * allows two exceptions (see docs/design/FAULT-TESTS.md):
 * <ul>
 *   <li>The last delivery on each thread of the killed process may go uncounted if it had only just begun.
 *   <li>A delivery that the broker stored before it called the bean may be counted although no bean received it. This can
 *       happen once per session and kill.
 * </ul>
 */
final class DeliveryCountCheck {

    private static final long MAX_UNCOUNTED_MILLIS = 50;

    /** A delivery that a bean recorded, and the end time of its process if that was killed. */
    private record ObservedDelivery(
            Presentation presentation, long pid, boolean lastOfItsThread, OptionalLong endMillis) {

        boolean wasInterrupted() {
            return lastOfItsThread && endMillis.isPresent();
        }

        long ageMillis() {
            return endMillis.getAsLong() - presentation.millis();
        }
    }

    private final Map<Long, Long> endTimes;
    private final int sessions;
    private final List<String> faults = new ArrayList<>();
    private long presentations;
    private long repeated;
    private long uncounted;
    private long longestUncountedMillis;
    private long overcounted;
    private long firstPid;

    /**
     * @param endTimes the end time of each killed process, in epoch milliseconds, by process id
     * @param sessions the number of sessions of all beans in one process
     */
    DeliveryCountCheck(Map<Long, Long> endTimes, int sessions) {
        this.endTimes = endTimes;
        this.sessions = sessions;
    }

    /** Checks all deliveries that the beans recorded. */
    DeliveryCountCheck run() throws IOException {
        Map<String, List<ObservedDelivery>> messages = new HashMap<>();
        List<Presentation.ThreadLines> threads = Presentation.read();
        firstPid = firstPid(threads);
        for (Presentation.ThreadLines thread : threads) {
            int size = thread.lines().size();
            Long end = endTimes.get(thread.pid());
            for (int i = 0; i < size; i++) {
                Presentation presentation = thread.lines().get(i);
                messages.computeIfAbsent(presentation.id(), id -> new ArrayList<>())
                        .add(new ObservedDelivery(
                                presentation,
                                thread.pid(),
                                i == size - 1,
                                end == null ? OptionalLong.empty() : OptionalLong.of(end)));
            }
        }
        messages.values().forEach(this::check);
        assertThat(faults).as("counts that are not what beans saw").isEmpty();
        if (Campaign.assertsTimes()) {
            assertThat(longestUncountedMillis)
                    .as("milliseconds that a delivery had lasted whose count a kill missed")
                    .isLessThanOrEqualTo(MAX_UNCOUNTED_MILLIS);
        }
        assertThat(overcounted)
                .as("deliveries on their way to their beans when a process ended")
                .isLessThanOrEqualTo((long) sessions * endTimes.size());
        return this;
    }

    private static long firstPid(List<Presentation.ThreadLines> threads) {
        return threads.stream()
                .filter(thread -> !thread.lines().isEmpty())
                .min(Comparator.comparingLong(thread -> thread.lines().get(0).millis()))
                .map(Presentation.ThreadLines::pid)
                .orElse(0L);
    }

    private void check(List<ObservedDelivery> deliveries) {
        deliveries.sort(
                Comparator.comparingLong(delivery -> delivery.presentation().millis()));
        presentations += deliveries.size();
        int expected = 1;
        boolean mayBeUncounted = false;
        long ageMillis = 0;
        long pid = firstPid;
        for (ObservedDelivery delivery : deliveries) {
            int count = delivery.presentation().count();
            repeated += count > 1 ? 1 : 0;
            if (mayBeUncounted && count == expected - 1) {
                uncounted++;
                longestUncountedMillis = Math.max(longestUncountedMillis, ageMillis);
            } else if (count == expected + 1 && delivery.pid() != pid) {
                overcounted++;
            } else if (count != expected) {
                faults.add(count + " instead of " + expected + " in " + deliveries);
            }
            expected = count + 1;
            pid = delivery.pid();
            mayBeUncounted = delivery.wasInterrupted();
            ageMillis = mayBeUncounted ? delivery.ageMillis() : 0;
        }
    }

    String summary() {
        return presentations + " presented, " + repeated + " of them again, each counted but " + uncounted
                + " that had begun at most " + longestUncountedMillis + " ms before, and " + overcounted
                + " counted on their way to the bean";
    }
}
