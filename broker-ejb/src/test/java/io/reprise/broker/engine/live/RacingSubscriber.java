package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.spi.StreamPosition;
import io.reprise.broker.model.work.SerialWork;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A subscriber that subscribes, closes and resubscribes while other threads publish. It checks that no guaranteed
 * message is missing or duplicated, and that no message is out of order. It runs when signalled, on one thread at a
 * time.
 */
final class RacingSubscriber {
    private final LiveEngine engine;
    private final String filter;
    private final Random random;
    private final SerialWork pollTask;
    private final Consumer<Throwable> failures;

    /** The sequence position of each topic's newest guaranteed message that was received, or that a retained message reported. */
    private final Map<String, SubjectPosition> positions = new HashMap<>();

    /** The number of each subject's newest direct message. */
    private final Map<String, Integer> lastDirectNumbers = new HashMap<>();

    private volatile Map<String, Long> lastSeqBySubject = Map.of();

    private @Nullable LiveSubscription subscription;
    private @Nullable StreamPosition resumeAt;
    private int eventsUntilClose;

    RacingSubscriber(LiveEngine engine, String filter, long seed, Executor executor, Consumer<Throwable> failures) {
        this.engine = engine;
        this.filter = filter;
        this.random = new Random(seed);
        this.failures = failures;
        this.pollTask = new SerialWork(executor, this::work);
    }

    void wake() {
        pollTask.signal();
    }

    /** Returns the newest sequence number seen on each subject. Thread-safe. */
    Map<String, Long> lastSeqBySubject() {
        return lastSeqBySubject;
    }

    private void work() {
        try {
            while (process()) {
                // Polls until no event is available.
            }
            Map<String, Long> current = new HashMap<>();
            positions.forEach((subject, position) -> current.put(subject, position.seq()));
            lastSeqBySubject = current;
        } catch (RuntimeException | AssertionError e) {
            failures.accept(e);
        }
    }

    private boolean process() {
        LiveSubscription current = subscription;
        if (current == null) {
            subscribe();
            return true;
        }
        LiveEvent event = current.poll();
        if (event == null) {
            if (current.isEnded()) {
                subscription = null;
                return true;
            }
            return false;
        }
        process(event);
        if (--eventsUntilClose == 0) {
            current.close();
            subscription = null;
        }
        return true;
    }

    private void subscribe() {
        eventsUntilClose = 50 + random.nextInt(3_000);
        LiveStart start = resumeAt != null
                ? resumeAt.start()
                : random.nextBoolean() ? new LiveStart.Snapshot() : new LiveStart.History(1 + random.nextInt(5));
        subscription = engine.subscribe(LiveEngineFixture.request(start, filter), this::wake);
        if (resumeAt != null) {
            resumeAt.applyTo(subscription);
        }
    }

    private void process(LiveEvent event) {
        if (event instanceof LiveEvent.Begun begun) {
            advanceTo(begun.covers());
        } else if (event instanceof LiveEvent.Recovered recovered && !recovered.complete()) {
            throw new AssertionError("nothing is ever evicted, and yet " + filter + " missed something");
        } else if (event instanceof LiveEvent.Received received) {
            checkReceived(received);
        }
    }

    private void checkReceived(LiveEvent.Received received) {
        String subject = received.message().message().topic().text();
        SubjectPosition position = received.message().position();
        SubjectPosition before = positions.get(subject);
        if (received.type() == LiveMessageType.SNAPSHOT) {
            positions.put(subject, received.message().head());
        } else if (received.message().guaranteed()) {
            if (before != null && (position.epoch() != before.epoch() || position.seq() != before.seq() + 1)) {
                throw new AssertionError(received.type() + " " + position + " after " + before + " on " + subject);
            }
            positions.put(subject, position);
        } else {
            int number = Integer.parseInt(LiveEngineFixture.text(received));
            Integer last = lastDirectNumbers.put(subject, number);
            if ((last != null && last >= number) || (before != null && position.seq() < before.seq())) {
                throw new AssertionError("direct " + number + " after " + last + ", " + position + " after " + before);
            }
        }
        received.covers().ifPresent(this::advanceTo);
    }

    private void advanceTo(long msgId) {
        resumeAt = StreamPosition.of(requireNonNull(subscription), msgId);
    }
}
