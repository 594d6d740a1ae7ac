package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.NumberedSender;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayBacklog;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayLog;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a replay keeps, refuses and reports while a sender publishes to its queue. */
class LiveReplayTest extends ReplayFixture {
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    private final NumberedSender sender =
            new NumberedSender(text -> broker.publish("t/live", text).orThrow());

    @Test
    void waitingMessagesThatAreOlderThanTheLogArriveFirst() {
        List<String> waiting = publish("t/x", 105);
        log().trimBefore(logged(101));

        sender.during(() -> {
            start(WHOLE_LOG);
            sender.awaitMore(5);
        });

        assertThat(drainReplay()).isEqualTo(andLive(waiting));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesThatArriveAfterThePreviewOfAPastRangeFollowIt(boolean discards) {
        List<String> past = publish("t/x", 3);
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("TRUE");
        ReplayRequest request = through(3);
        ReplayPreview preview = preview(request.with(ReplayBacklog.DISCARD));
        assertThat(preview.discardedMsgs()).isZero();

        sender.during(() -> {
            sender.awaitMore(5);
            start(discards ? request.with(ReplayBacklog.discardAsIn(preview)) : request);
        });

        assertThat(drainReplay()).isEqualTo(andLive(past));
    }

    @Test
    void aDiscardTakesAndCountsOnlyWhatItsPreviewCounted() {
        List<String> range = publish("t/x", 3);
        publish("t/y", 18);
        ReplayRequest request = through(3).with(ReplayBacklog.DISCARD);
        AtomicReference<ReplayPreview> preview = new AtomicReference<>();

        sender.during(() -> {
            preview.set(preview(request));
            sender.awaitMore(29);
            start(request.with(ReplayBacklog.discardAsIn(requireNonNull(preview.get()))));
        });

        long counted = requireNonNull(preview.get()).discardedMsgs();
        Stream<String> later = sender.sent().stream().skip(counted - 18);
        assertThat(drainReplay()).isEqualTo(Stream.concat(range.stream(), later).toList());
        assertThat(status().discardedWaitingMsgs()).isEqualTo(counted);
    }

    /** As many counted messages are deleted as leave the replay, so the number to discard stays the same. */
    @ParameterizedTest
    @ValueSource(strings = {"trim", "unsubscribe"})
    void aDiscardIsRefusedIfMessagesHaveLeftTheReplaySinceItsPreview(String change) {
        broker.administration.addSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("other"));
        List<String> waiting = new ArrayList<>(publish("other", 2));
        waiting.addAll(publish("t/x", 1));
        publishDoomed(2);
        waiting.addAll(publish("t/y", 1));
        ReplayRequest request = through(3).with(ReplayBacklog.DISCARD);

        sender.during(() -> {
            ReplayPreview preview = preview(request);
            deleteDoomed();
            if (change.equals("trim")) {
                log().trimBefore(logged(3));
            } else {
                broker.administration.removeSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("other"));
            }

            assertThatThrownBy(() -> start(request.with(ReplayBacklog.discardAsIn(preview))))
                    .hasMessageContaining("Preview the replay again");
        });

        assertThat(take(broker.consume("q"), andLive(waiting).size())).isEqualTo(andLive(waiting));
    }

    @Test
    void aDiscardIsRefusedIfASubscriptionIsRemovedWhileItsStartIsChecked() {
        for (int n = 0; n < 300; n++) {
            publish("t/" + n, 1);
        }
        ReplayRequest request = through(299).with(ReplayBacklog.DISCARD);
        ReplayRequest confirmed = request.with(ReplayBacklog.discardAsIn(preview(request)));
        Thread caller = Thread.currentThread();
        AtomicBoolean removed = new AtomicBoolean();
        broker.script.onHeadRead(() -> {
            if (Thread.currentThread().equals(caller) && !removed.getAndSet(true)) {
                broker.administration.removeSubscription(EndpointKind.QUEUE, "q", TopicFilter.of("t/>"));
            }
        });

        assertThatThrownBy(() -> start(confirmed)).hasMessageContaining("Preview the replay again");

        assertThat(broker.spooled("q")).isEqualTo(300);
    }

    @Test
    void consumersAndALaterEndDoNotRefuseADiscard() {
        List<String> range = publish("t/x", 3);
        publishDoomed(2);
        publish("t/y", 1);
        ReplayPreview preview = preview(through(2).with(ReplayBacklog.DISCARD));
        try (ConsumerFlow flow = broker.bind("q")) {
            take(flow.openSession(), 1);
        }
        deleteDoomed();

        sender.during(() -> start(through(3).with(ReplayBacklog.discardAsIn(preview))));

        assertThat(drainReplay()).isEqualTo(andLive(range));
    }

    private void publishDoomed(int count) {
        for (int n = 0; n < count; n++) {
            broker.publish(Message.to(TopicName.of("t/x"))
                            .property("doomed", true)
                            .build())
                    .orThrow();
        }
    }

    private void deleteDoomed() {
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("doomed = TRUE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyADiscardThatReliesOnTheLogHasAFixedStart(boolean relies) {
        publish("t/x", 4);
        log().trimBefore(logged(2));
        ReplayRequest request = (relies ? through(3) : WHOLE_LOG).with(ReplayBacklog.DISCARD);

        start(request.with(ReplayBacklog.discardAsIn(preview(request))));

        assertThat(broker.core()
                        .dispatchOf(broker.core().endpoint(EndpointKind.QUEUE, "q"))
                        .storedSummary()
                        .replay()
                        .scope()
                        .movableStart())
                .isEqualTo(!relies);
    }

    @Test
    void aTrimmedStartIsRefusedUnlessTheGapIsAccepted() {
        Instant from = broker.clock.instant();
        publish("t/trimmed", 6);
        broker.clock.advance(Duration.ofHours(1));
        List<String> rest = publish("t/x", 3);
        broker.administration.messages(EndpointKind.QUEUE, "q").delete("TRUE");
        ReplayRequest request = ReplayRequest.from(new ReplayStart.FromTime(from));

        sender.during(() -> {
            log().trimBefore(logged(7));

            assertThat(preview(request).hasGap()).isTrue();
            assertThatThrownBy(() -> start(request)).hasMessageContaining("reaches back only to " + from.plusMillis(1));
            assertThatThrownBy(() -> log().beforeStart(request.from())).hasMessageContaining("reaches back only to");
            assertThat(preview(WHOLE_LOG).range().trimmedBeforeMillis()).isEqualTo(from.toEpochMilli() + 1);
            start(ReplayRequest.from(new ReplayStart.FromTime(from, true)));
        });

        assertThat(drainReplay()).isEqualTo(andLive(rest));
    }

    @Test
    void aConsumerHasCaughtUpOnlyWithWhatWasSentDuringTheReplay() {
        // More than a replay adds without a consumer, so it cannot join before the first messages are consumed.
        List<String> events = publish("t/x", 1_100);
        List<String> table = new ArrayList<>();

        sender.during(() -> {
            start(WHOLE_LOG);
            sender.awaitMore(20);
            List<String> beforeTheJoin = andLive(events);
            ConsumerSession consumer = broker.consume("q");
            while (!status().caughtUp()) {
                table.addAll(take(consumer, 1));
            }

            assertThat(table.size()).isGreaterThanOrEqualTo(beforeTheJoin.size());
        });

        assertThat(table).isEqualTo(andLive(events).subList(0, table.size()));
        assertThat(status().unconsumedMsgs()).isZero();
    }

    @Test
    void aClientGetsNothingThatWasSentToAnEarlierQueueOfThatName() {
        publish(TopicName.QUEUE_PREFIX + "q", 5);

        sender.during(() -> {
            broker.administration.deleteEndpoint(EndpointKind.QUEUE, "q");
            broker.clock.advance(Duration.ofSeconds(1));
            broker.createQueue("q", "t/>");
            try (ConsumerFlow flow =
                    broker.connect(ClientIdentity.DEFAULT).bind(new BindRequest(EndpointKind.QUEUE, "q", "test"))) {
                flow.startReplay("first", WHOLE_LOG);
            }
        });

        assertThat(drainReplay()).isEqualTo(sender.sent());
    }

    @Test
    void theDryRunAndTheStatusNameAMessageThatIsTooLarge() {
        String large = "x".repeat(2_000);
        broker.publish("t/x", large).orThrow();
        broker.change("q", EndpointAttributes.MAX_MSG_SIZE, 1_000L);

        sender.during(() -> {
            String found = preview(WHOLE_LOG).rejection();
            start(WHOLE_LOG);
            await(ReplayState.FAILED);

            assertThat(List.of(found, status().lastFailureDetail()))
                    .allSatisfy(text -> assertThat(text).contains("Message 1 has", "maxMsgSize is 1000"));
        });

        List<String> all = andLive(List.of(large));
        assertThat(take(broker.consume("q"), all.size())).isEqualTo(all);
    }

    private List<String> publish(String topic, int count) {
        List<String> texts =
                IntStream.range(0, count).mapToObj(n -> topic + " " + n).toList();
        for (int from = 0; from < count; from += 100) {
            WorkUnit unit = new WorkUnit();
            texts.stream().skip(from).limit(100).forEach(text -> unit.publish(TestVpn.message(topic, text)));
            broker.vpn.commit(unit).orThrow();
        }
        return texts;
    }

    private List<String> andLive(List<String> earlier) {
        return Stream.concat(earlier.stream(), sender.sent().stream()).toList();
    }

    private ReplayRequest through(long msgId) {
        return new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.AtMessage(logged(msgId)), 0);
    }

    private ReplayPreview preview(ReplayRequest request) {
        return broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request);
    }

    private ReplayLog log() {
        return broker.administration.replayLog();
    }
}
