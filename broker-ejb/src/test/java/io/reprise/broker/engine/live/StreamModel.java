package io.reprise.broker.engine.live;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveEvent.Received;
import io.reprise.broker.model.live.LiveMessageType;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks the events of one subscriber against the model. The subscriber must first receive the initial messages that it
 * requested, and then every later message of its subjects, in order and without duplicates. Guaranteed messages must
 * all arrive, unless it is resynchronised. Direct messages may be dropped only if the loss is reported.
 */
final class StreamModel {
    final LiveRequest request;
    final LiveSubscription subscription;

    /** All matching messages that were published since it subscribed, in order. */
    private final List<ModelMessage> publishedSince = new ArrayList<>();

    /** The matching guaranteed messages that existed when it subscribed. */
    private final List<ModelMessage> publishedBefore;

    private final Map<String, ModelMessage> snapshots;
    private final long lastMsgIdBefore;

    /** Whether recovery must be complete, or null if the model cannot predict it. */
    private final @Nullable Boolean mustBeInSync;

    private final Map<String, List<ModelMessage>> expectedHistory;

    private final List<Integer> recovered = new ArrayList<>();
    private final Map<String, List<Integer>> historical = new HashMap<>();
    private final Map<String, ModelMessage> unreadSnapshots;
    private boolean hasBegun;
    private int nextIndex;
    private long skipped;

    /** The losses that an update has followed. Only an update can report them. */
    private long skippedBeforeUpdate;

    /** The number of guaranteed messages received since the buffer was last empty. */
    private int bufferedCount;

    private long bufferedBytes;

    /** Whether the status of a resynchronisation has come, which {@code Begun} must follow. */
    private boolean isResyncing;

    private long discarded;
    private final Map<String, Integer> lastOfSubject = new HashMap<>();

    /** The message id through which the stream is complete, or -1 if unknown. */
    long completeThroughMsgId = -1;

    /** The latest position of its single subject, or null if unknown. */
    @Nullable
    SubjectPosition position;

    /** Whether log entries were deleted since it subscribed. */
    boolean maybeUnreadable;

    StreamModel(
            LiveRequest request,
            LiveSubscription subscription,
            List<ModelMessage> publishedBefore,
            Map<String, ModelMessage> snapshots,
            Map<String, List<ModelMessage>> expectedHistory,
            long lastMsgIdBefore,
            @Nullable Boolean mustBeInSync) {
        this.request = request;
        this.subscription = subscription;
        this.publishedBefore = publishedBefore;
        this.snapshots = snapshots;
        this.unreadSnapshots = new LinkedHashMap<>(snapshots);
        this.expectedHistory = expectedHistory;
        this.lastMsgIdBefore = lastMsgIdBefore;
        this.mustBeInSync = mustBeInSync;
    }

    boolean matches(String topic) {
        TopicName name = TopicName.of(topic);
        return request.filters().stream().anyMatch(filter -> filter.matches(name));
    }

    void published(ModelMessage published) {
        publishedSince.add(published);
    }

    /** Stops expecting the subject's initial snapshot, because it was replaced or removed. */
    void snapshotChanged(String topic) {
        unreadSnapshots.remove(topic);
    }

    void onEvent(LiveEvent event) {
        if (event instanceof LiveEvent.Recovered status) {
            isResyncing = !status.complete() && mayRestart();
            assertThat(isResyncing && !hasBegun && !maybeUnreadable && Objects.equals(mustBeInSync, true))
                    .as("a needless resynchronisation")
                    .isFalse();
            if (!isResyncing) {
                checkRecovery(status.complete());
            }
        } else if (event instanceof LiveEvent.Begun begun) {
            if (isResyncing) {
                skipTo(begun.covers());
            } else {
                checkBegun(begun);
            }
        } else {
            Received received = (Received) event;
            assertThat(received.discardedBefore() == 0 || received.type() == LiveMessageType.UPDATE)
                    .as("losses told with %s", received.type())
                    .isTrue();
            checkReceived(received, Integer.parseInt(LiveEngineFixture.text(received)));
        }
    }

    /** Returns whether the stream has a reason to resynchronise. {@link PagedStreamTest} checks the snapshots that it then gets. */
    private boolean mayRestart() {
        if (!hasBegun) {
            return (maybeUnreadable || publishedSince.stream().anyMatch(ModelMessage::guaranteed))
                    && (request.start() instanceof LiveStart.AfterMessage
                            || request.start() instanceof LiveStart.AfterPosition);
        }
        return maybeUnreadable
                || isConflated()
                || bufferedCount >= request.bufferMessages()
                || bufferedBytes + overflowingMessage().sizeBytes() > request.bufferBytes();
    }

    private void skipTo(long msgId) {
        assertThat(msgId).isGreaterThanOrEqualTo(Math.max(lastMsgIdBefore, completeThroughMsgId));
        publishedSince
                .subList(nextIndex, publishedSince.size())
                .removeIf(published -> published.guaranteed() && published.msgId() <= msgId);
        completeThroughMsgId = msgId;
        hasBegun = true;
        isResyncing = false;
    }

    private void checkReceived(Received received, int number) {
        switch (received.type()) {
            case SNAPSHOT -> {
                if (!mayRestart()) {
                    checkSnapshot(received, number);
                }
            }
            case HISTORICAL ->
                historical
                        .computeIfAbsent(received.message().message().topic().text(), topic -> new ArrayList<>())
                        .add(number);
            case RECOVERED -> {
                if (received.message().guaranteed()) {
                    recovered.add(number);
                } else {
                    ModelMessage snapshot =
                            snapshots.get(received.message().message().topic().text());
                    assertThat(requireNonNull(snapshot).number())
                            .as("a recovered direct message")
                            .isEqualTo(number);
                }
                advancePosition(received);
            }
            case UPDATE -> checkUpdate(received, number);
        }
    }

    private void checkSnapshot(Received received, int number) {
        assertThat(hasBegun).isFalse();
        String topic = received.message().message().topic().text();
        ModelMessage expected = snapshots.get(topic);
        if (expected == null) {
            throw new AssertionError("snapshot of " + topic + ": " + number);
        }
        assertThat(number).as("snapshot of %s", topic).isEqualTo(expected.number());
        assertThat(received.message().guaranteed()).isEqualTo(expected.guaranteed());
        lastOfSubject.merge(topic, number, (previous, duplicate) -> {
            throw new AssertionError("two snapshots of " + topic);
        });
        unreadSnapshots.remove(topic);
        position = received.message().head();
    }

    private void checkRecovery(boolean isComplete) {
        assertThat(hasBegun).isFalse();
        List<Integer> missed = missedNumbers();
        if (isComplete) {
            assertThat(recovered).as("told to be everything missed").isEqualTo(missed);
        } else {
            assertThat(recovered).isEmpty();
        }
        assertThat(mustBeInSync == null || mustBeInSync == isComplete)
                .as("in sync: %s, missed %s", isComplete, missed)
                .isTrue();
    }

    /**
     * Returns the numbers of the messages that recovery must send. The list contains -1 if recovery cannot be complete.
     */
    private List<Integer> missedNumbers() {
        if (request.start() instanceof LiveStart.AfterMessage after) {
            return publishedBefore.stream()
                    .filter(published -> published.msgId() > after.msgId())
                    .map(ModelMessage::number)
                    .toList();
        }
        SubjectPosition from = ((LiveStart.AfterPosition) request.start()).position();
        // An epoch is one run of a topic's sequence numbers. All later messages must be in the position's epoch.
        // Messages of a newer epoch were missed too, and cannot be recovered.
        long fromMsgId = publishedBefore.stream()
                .filter(published -> published.position().equals(from))
                .mapToLong(ModelMessage::msgId)
                .findAny()
                .orElse(from.seq() == 0 ? from.epoch() - 1 : Long.MAX_VALUE);
        return publishedBefore.stream()
                .filter(published -> published.msgId() > fromMsgId)
                .map(published -> published.position().epoch() == from.epoch() ? published.number() : -1)
                .toList();
    }

    private void checkBegun(LiveEvent.Begun begun) {
        assertThat(hasBegun).isFalse();
        hasBegun = true;
        assertThat(begun.covers()).isEqualTo(lastMsgIdBefore);
        completeThroughMsgId = begun.covers();
        boolean asksForSnapshots = request.start() instanceof LiveStart.Snapshot;
        assertThat(asksForSnapshots ? unreadSnapshots.keySet() : List.of())
                .as("snapshots that did not come")
                .isEmpty();
        historical.forEach(this::checkHistory);
        expectedHistory.forEach((topic, expected) -> assertThat(historical.getOrDefault(topic, List.of()))
                .as("history of %s: %s", topic, expected)
                .isEqualTo(expected.stream().map(ModelMessage::number).toList()));
    }

    /** Checks that history is the subject's newest messages, without gaps and within the requested count. */
    private void checkHistory(String topic, List<Integer> numbers) {
        List<Integer> all = publishedBefore.stream()
                .filter(published -> published.topic().equals(topic))
                .map(ModelMessage::number)
                .toList();
        assertThat(numbers.size()).isLessThanOrEqualTo(((LiveStart.History) request.start()).newest());
        assertThat(numbers).as("history of %s", topic).isEqualTo(all.subList(all.size() - numbers.size(), all.size()));
        assertThat(lastOfSubject).as("snapshot and history").doesNotContainKey(topic);
    }

    private void checkUpdate(Received received, int number) {
        assertThat(hasBegun).isTrue();
        ModelMessage published = publishedSince.get(nextIndex++);
        while (published.number() != number) {
            assertThat(published.guaranteed() && !isConflated())
                    .as("%s was left out, %d came", published, number)
                    .isFalse();
            skipped += published.guaranteed() ? 0 : 1;
            assertThat(nextIndex)
                    .as("%d came, and nothing like it was published", number)
                    .isLessThan(publishedSince.size());
            published = publishedSince.get(nextIndex++);
        }
        bufferedCount += published.guaranteed() ? 1 : 0;
        bufferedBytes += published.guaranteed() ? published.sizeBytes() : 0;
        discarded += received.discardedBefore();
        skippedBeforeUpdate = skipped;
        assertThat(skipped <= discarded || isConflated())
                .as("direct messages lost without a word")
                .isTrue();
        assertThat(received.message().guaranteed()).isEqualTo(published.guaranteed());
        SubjectPosition actualPosition = received.message().position();
        assertThat(actualPosition.equals(published.position())
                        || (!published.guaranteed() && actualPosition.equals(SubjectPosition.NONE)))
                .as("place of %s: %s", published, actualPosition)
                .isTrue();
        advancePosition(received);
    }

    private boolean isConflated() {
        return !request.conflation().isZero();
    }

    private void advancePosition(Received received) {
        long coveredThrough = received.covers().orElseThrow();
        assertThat(coveredThrough).as("covers").isGreaterThanOrEqualTo(completeThroughMsgId);
        completeThroughMsgId = coveredThrough;
        if (received.message().guaranteed()) {
            position = received.message().position();
        }
    }

    /** Returns the guaranteed message that did not fit in the buffer. */
    private ModelMessage overflowingMessage() {
        return publishedSince.stream()
                .skip(nextIndex)
                .filter(ModelMessage::guaranteed)
                .findFirst()
                .orElseThrow();
    }

    /** Records that a poll returned no event. */
    void onEmptyPoll() {
        bufferedCount = subscription.isEnded() ? bufferedCount : 0;
        bufferedBytes = subscription.isEnded() ? bufferedBytes : 0;
    }

    /** Checks that nothing is missing after all available events were polled. */
    void checkDrained() {
        if (subscription.isEnded()) {
            String reason = subscription.endReason();
            assertThat(maybeUnreadable
                            && !hasBegun
                            && request.start() instanceof LiveStart.History
                            && reason.contains("before it was read"))
                    .as("ended: %s", reason)
                    .isTrue();
            return;
        }
        assertThat(hasBegun).isTrue();
        while (nextIndex < publishedSince.size()) {
            ModelMessage undelivered = publishedSince.get(nextIndex++);
            boolean isNewest = publishedSince.subList(nextIndex, publishedSince.size()).stream()
                    .noneMatch(other -> other.topic().equals(undelivered.topic()));
            assertThat(undelivered.guaranteed() && (isNewest || !isConflated()))
                    .as("%s never came", undelivered)
                    .isFalse();
            skipped += undelivered.guaranteed() ? 0 : 1;
        }
        assertThat((skippedBeforeUpdate <= discarded && discarded <= skipped) || isConflated())
                .as("%d direct messages lost, %d told", skipped, discarded)
                .isTrue();
    }
}
