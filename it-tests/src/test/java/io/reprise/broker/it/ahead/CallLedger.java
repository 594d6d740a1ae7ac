package io.reprise.broker.it.ahead;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The calls that one bean got for one series, in their order, and what docs/guarantees.md and docs/redelivery.md promise for them. */
record CallLedger(BeanKind kind, List<Call> calls) {

    /** Each of the numbers has arrived as exactly one message, and no other has. */
    void assertOneMessageEach(Collection<Integer> numbers) {
        Map<Integer, Set<String>> ids =
                calls.stream().collect(groupingBy(Call::number, mapping(Call::messageId, toSet())));
        assertThat(ids.keySet()).as("messages of %s", kind).containsExactlyInAnyOrderElementsOf(numbers);
        assertThat(ids.values()).as("doubled messages of %s", kind).allMatch(same -> same.size() == 1);
    }

    /** No message was repeated or counted, apart from the poison one, which had all its attempts. */
    void assertNoRepeats(int poison, int maxAttempts) {
        counts().forEach((number, counts) -> assertThat(counts)
                .as("delivery counts of message %d of %s", number, kind)
                .isEqualTo(IntStream.rangeClosed(1, number == poison ? maxAttempts : 1)
                        .boxed()
                        .toList()));
    }

    /**
     * One fault repeats a message once, and no more of one node's messages than the bound. It counts only a call that took place, and can miss
     * one that began when the database was already away.
     *
     * @param recorded the messages that the bean had when the broker could still store that
     */
    void assertRepeatsOfOneFault(Set<Integer> recorded) {
        counts().forEach((number, counts) -> assertThat(counts)
                .as("delivery counts of message %d of %s", number, kind)
                .isIn(List.of(1), List.of(1, 2), recorded.contains(number) ? List.of(1, 2) : List.of(1, 1)));
        repeated().stream()
                .collect(groupingBy(Call::pid))
                .forEach((pid, ofNode) -> assertThat(ofNode.size())
                        .as("messages that %s got again after process %d", kind, pid)
                        .isLessThanOrEqualTo(kind.bound()));
    }

    /** The bean never skipped a message, so those that came again came in order. */
    void assertOrder() {
        int previous = 0;
        for (Call call : calls) {
            assertThat(call.number())
                    .as(() -> "a message of " + kind + " in "
                            + calls.stream().map(Call::number).toList())
                    .isLessThanOrEqualTo(previous + 1);
            previous = call.number();
        }
    }

    /** Returns the first call of each message that came again. */
    List<Call> repeated() {
        return calls.stream().collect(groupingBy(Call::number)).values().stream()
                .filter(same -> same.size() > 1)
                .map(same -> same.get(0))
                .toList();
    }

    private Map<Integer, List<Integer>> counts() {
        return calls.stream().collect(groupingBy(Call::number, TreeMap::new, mapping(Call::count, toList())));
    }
}
