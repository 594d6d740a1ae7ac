package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.driver.Body;
import io.reprise.broker.it.junit.driver.BrokerDriver;
import io.reprise.broker.it.junit.driver.MessageFilter;
import io.reprise.broker.it.junit.driver.ObservedMessage;
import io.reprise.broker.it.junit.driver.ObservedMessage.Arrival;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The assertions that have passed in one chain. The next one considers only the messages that meet them all.
 *
 * <p>In {@code isQueued().wasConsumed()}, the first assertion stops being true. In {@code wasConsumed().wasAttempted(2)}, the message
 * that meets both may be consumed after another one. So a message meets an assertion if it did when the assertion passed, or does now.
 *
 * <p>A message has an <i>arrival</i> for each time that it was placed on an endpoint. An outcome and the attempts next to it in the chain
 * must hold for the same arrival. A second outcome, or {@link MessageAssert#on}, may refer to another arrival.
 */
record AssertionChain(List<Passed> passed) {
    static final AssertionChain EMPTY = new AssertionChain(List.of());

    enum Subject {
        PUBLICATION,
        OUTCOME,
        ATTEMPTS
    }

    /** @param arrival the index among the message's selected arrivals; 0 for a publication */
    record Match(String message, int arrival) {}

    /** @param counts whether it asserts a number of messages, which an unreadable body would make a guess */
    record Step(
            Subject subject, MessageFilter filter, String expectation, Predicate<Arrival> condition, boolean counts) {
        Stream<Match> matches(BrokerDriver driver) {
            return driver.find(filter).stream()
                    .filter(message -> indexes(message).findAny().isPresent() && hasBody(message))
                    .flatMap(message -> indexes(message).mapToObj(index -> new Match(message.identity(), index)));
        }

        private boolean hasBody(ObservedMessage message) {
            try {
                return message.uncheckedBody() == null || filter.selects(message.uncheckedBody());
            } catch (Body.UnreadableException e) {
                if (counts) {
                    throw new IllegalStateException(
                            "Cannot tell whether to count a message as " + filter + ". " + e.getMessage()
                                    + ". Select by a property, a topic or a queue instead",
                            e);
                }
                return false;
            }
        }

        private IntStream indexes(ObservedMessage message) {
            return subject == Subject.PUBLICATION
                    ? IntStream.of(0)
                    : IntStream.range(0, message.arrivals().size())
                            .filter(index -> condition.test(message.arrivals().get(index)));
        }
    }

    record Passed(Step step, List<Match> matches) {}

    /** An assertion that something happened 0 times has no matches, and does not narrow the chain. */
    AssertionChain then(Step step, List<Match> matches) {
        return matches.isEmpty()
                ? this
                : new AssertionChain(Stream.concat(passed.stream(), Stream.of(new Passed(step, matches)))
                        .toList());
    }

    /** Returns the matches of the next assertion that also meet this chain. */
    List<Match> matches(BrokerDriver driver, Step next) {
        // This is read first, so that the earlier assertions see a state that is at least as recent.
        Stream<Match> candidates = next.matches(driver);
        Narrowing narrowing = new Narrowing();
        for (Passed earlier : passed) {
            narrowing.apply(
                    earlier.step(),
                    Stream.concat(earlier.matches().stream(), earlier.step().matches(driver)));
        }
        return narrowing.apply(next, candidates);
    }

    boolean hasOutcome() {
        return passed.stream().anyMatch(earlier -> earlier.step().subject() == Subject.OUTCOME);
    }

    String describe(Step next) {
        return Stream.concat(passed.stream().map(Passed::step), Stream.of(next))
                .map(Step::expectation)
                .collect(Collectors.joining(" and "));
    }

    /** The messages and arrivals that remain after each step. */
    private static final class Narrowing {
        private final List<Step> onThisArrival = new ArrayList<>();
        private Predicate<String> messages = message -> true;
        private Predicate<Match> arrivals = match -> true;

        List<Match> apply(Step step, Stream<Match> candidates) {
            List<Match> matches =
                    candidates.filter(match -> messages.test(match.message())).toList();
            if (step.subject() != Subject.PUBLICATION) {
                if (onThisArrival.stream().anyMatch(earlier -> mayDiffer(earlier, step))) {
                    onThisArrival.clear();
                } else {
                    matches = matches.stream().filter(arrivals).toList();
                }
                onThisArrival.add(step);
                arrivals = Set.copyOf(matches)::contains;
            }
            messages = matches.stream().map(Match::message).collect(Collectors.toSet())::contains;
            return matches;
        }

        private static boolean mayDiffer(Step earlier, Step later) {
            return (earlier.subject() == Subject.OUTCOME && later.subject() == Subject.OUTCOME)
                    || earlier.filter().endpoints().count()
                            != later.filter().endpoints().count();
        }
    }
}
