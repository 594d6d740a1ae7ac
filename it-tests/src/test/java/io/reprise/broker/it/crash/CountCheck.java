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
 * allows two exceptions (see docs/campaigns.md):
 * <ul>
 *   <li>The last delivery on each thread of the killed process may go uncounted if it had only just begun.
 *   <li>A delivery that was marked before the call to its bean may be counted although no bean received it. This can
 *       happen once per session and kill.
 * </ul>
 */
final class CountCheck {

    /** The end time of a process that halted itself. The time of its last delivery is used instead. */
    static final long BY_ITSELF = -1;

    private static final long MARK_LIMIT_MILLIS = 50;

    /** A presentation, and the end time of its process if that was killed. */
    private record Step(Presentation presentation, long pid, boolean lastOfItsThread, OptionalLong endMillis) {

        boolean wasCut() {
            return lastOfItsThread && endMillis.isPresent();
        }

        long ageMillis() {
            return endMillis.getAsLong() - presentation.millis();
        }
    }

    private final Map<Long, Long> ends;
    private final int sessions;
    private final List<String> faults = new ArrayList<>();
    private long presentations;
    private long repeated;
    private long missed;
    private long oldestMissedMillis;
    private long unseen;
    private long firstPid;

    /**
     * @param endTimes the end time of each killed process, in epoch milliseconds, by process id
     * @param sessions the number of sessions of all beans in one process
     */
    CountCheck(Map<Long, Long> ends, int sessions) {
        this.ends = ends;
        this.sessions = sessions;
    }

    /** Checks all recorded presentations. */
    CountCheck run() throws IOException {
        Map<String, List<Step>> messages = new HashMap<>();
        List<Presentation.ThreadLines> threads = Presentation.read();
        firstPid = firstPid(threads);
        for (Presentation.ThreadLines thread : threads) {
            int size = thread.lines().size();
            Long end = ends.get(thread.pid());
            if (end != null && end == BY_ITSELF) {
                end = lastMillis(threads, thread.pid());
            }
            for (int i = 0; i < size; i++) {
                Presentation presentation = thread.lines().get(i);
                messages.computeIfAbsent(presentation.id(), id -> new ArrayList<>())
                        .add(new Step(
                                presentation,
                                thread.pid(),
                                i == size - 1,
                                end == null ? OptionalLong.empty() : OptionalLong.of(end)));
            }
        }
        messages.values().forEach(this::check);
        assertThat(faults).as("counts that are not what beans saw").isEmpty();
        if (Campaign.assertsTimes()) {
            assertThat(oldestMissedMillis)
                    .as("milliseconds that a delivery had lasted whose count a kill missed")
                    .isLessThanOrEqualTo(MARK_LIMIT_MILLIS);
        }
        assertThat(unseen)
                .as("deliveries on their way to their beans when a process ended")
                .isLessThanOrEqualTo((long) sessions * ends.size());
        return this;
    }

    private static long firstPid(List<Presentation.ThreadLines> threads) {
        return threads.stream()
                .filter(thread -> !thread.lines().isEmpty())
                .min(Comparator.comparingLong(thread -> thread.lines().get(0).millis()))
                .map(Presentation.ThreadLines::pid)
                .orElse(0L);
    }

    private static long lastMillis(List<Presentation.ThreadLines> threads, long pid) {
        return threads.stream()
                .filter(thread -> thread.pid() == pid)
                .flatMap(thread -> thread.lines().stream())
                .mapToLong(Presentation::millis)
                .max()
                .orElse(0);
    }

    private void check(List<Step> steps) {
        steps.sort(Comparator.comparingLong(step -> step.presentation().millis()));
        presentations += steps.size();
        int expected = 1;
        boolean mayBeMissed = false;
        long ageMillis = 0;
        long pid = firstPid;
        for (Step step : steps) {
            int count = step.presentation().count();
            repeated += count > 1 ? 1 : 0;
            if (mayBeMissed && count == expected - 1) {
                missed++;
                oldestMissedMillis = Math.max(oldestMissedMillis, ageMillis);
            } else if (count == expected + 1 && step.pid() != pid) {
                unseen++;
            } else if (count != expected) {
                faults.add(count + " instead of " + expected + " in " + steps);
            }
            expected = count + 1;
            pid = step.pid();
            mayBeMissed = step.wasCut();
            ageMillis = mayBeMissed ? step.ageMillis() : 0;
        }
    }

    String summary() {
        return presentations + " presented, " + repeated + " of them again, each counted but " + missed
                + " that had begun at most " + oldestMissedMillis + " ms before, and " + unseen
                + " counted on their way to the bean";
    }
}
