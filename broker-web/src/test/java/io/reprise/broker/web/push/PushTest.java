package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.PushStatistics;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.MemoryShortage;
import io.reprise.broker.web.request.PayloadType;
import io.reprise.broker.web.request.Problems;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests REST delivery points against various targets, with an in-memory endpoint. */
class PushTest extends PushFixture {
    @Test
    void oneConnectionPostsInOrderAndAcknowledgesOn2xx() {
        IntStream.rangeClosed(1, 20).forEach(n -> queue.put(text("order " + n)));
        configure(hook.port(), Map.of());
        hook.respondWith(202);

        start("127.0.0.1");

        eventually(() -> statistics(BINDING).ackedMsgs() == 20);
        assertThat(settled())
                .isEqualTo(IntStream.rangeClosed(1, 20)
                        .mapToObj(n -> "accepted " + n)
                        .toList());
        assertThat(hook.requests().stream().map(WebHook.Request::body))
                .isEqualTo(
                        IntStream.rangeClosed(1, 20).mapToObj(n -> "order " + n).toList());
        assertThat(hook.maxConcurrent()).isEqualTo(1);
        assertThat(statistics(CONSUMER)).isEqualTo(new PushStatistics(true, "", 0, 0, 20, 20, 0, 0, 0, 0, 0));
        assertThat(statistics(POINT).ackedMsgs()).isEqualTo(20);
        assertThat(statistics(BINDING).up()).isTrue();
    }

    @Test
    void leavesAMessageThatCanOnlyBeStreamedOnTheQueueAndSaysWhy() {
        queue.change(Map.of("maxMsgSize", LargeBody.MAX_BYTES));
        queue.putLarge(LargeMessages.ONLY_STREAMED);
        queue.putLarge(LargeMessages.CHUNKED);
        configure(hook.port(), Map.of());

        start("127.0.0.1");

        eventually(() -> statistics(BINDING).ackedMsgs() == 1);
        assertThat(hook.requests()).map(request -> request.body().length()).containsExactly(LargeMessages.CHUNKED);
        assertThat(statistics(BINDING).lastFailureReason()).startsWith("Message 1 stays on its queue");
        queue.awaitBacklog(Map.of(1L, 0));
    }

    @Test
    void postsTextInItsOriginalCharset() {
        String type = "text/xml; charset=ISO-8859-1";
        MessageBuilder message = Message.to(TopicName.of("t"));
        PayloadType.of("type", type, new Problems()).putInto(message, "<ä/>".getBytes(StandardCharsets.ISO_8859_1));
        queue.put(message.build());
        configure(hook.port(), Map.of());

        start("127.0.0.1");

        eventually(() -> !hook.requests().isEmpty());
        assertThat(hook.requests().get(0).header("Content-type")).isEqualTo(type);
        assertThat(hook.requests().get(0).header("Content-length")).isEqualTo("4");
    }

    @Test
    void requestCarriesMessageHeadersAndCredentials() {
        queue.put(text("an order"));
        configure(
                hook.port(),
                Map.of(
                        "authenticationScheme", "http-basic",
                        "authenticationHttpBasicUsername", "me",
                        "authenticationHttpBasicPassword", "hush"));

        start("127.0.0.0/8:1024-65535");

        eventually(() -> !hook.requests().isEmpty());
        WebHook.Request request = hook.requests().get(0);
        assertThat(request.method() + " " + request.path()).isEqualTo("POST /in?a=1");
        assertThat(request.header("Content-type")).isEqualTo("text/plain; charset=UTF-8");
        assertThat(request.header("Authorization")).isEqualTo("Basic bWU6aHVzaA==");
        assertThat(request.header("Reprise-destination")).isEqualTo("/TOPIC/orders/new");
        assertThat(request.header("Reprise-delivery-count")).isEqualTo("1");
        assertThat(request.header("Reprise-msg-id")).isEqualTo("1");
        assertThat(request.header("Solace-user-property-n")).isEqualTo("7; type=int32");
        assertThat(new String(
                        request.header("Solace-user-property-colour").getBytes(StandardCharsets.ISO_8859_1),
                        StandardCharsets.UTF_8))
                .isEqualTo("grün");
        assertThat(engine.callers()).contains(new ClientIdentity("#rdp/shop", ClientIdentity.IN_SERVER, true));
    }

    @Test
    void requestAbortedUnderMemoryPressureIsRepeatedUncounted() {
        queue.put(text("an order"));
        configure(hook.port(), Map.of());
        hook.hold();
        start("127.0.0.1");
        eventually(() -> hook.maxConcurrent() == 1);

        MemoryShortage.shed(broker, MemoryUse.UNSETTLED);

        eventually(() -> hook.maxConcurrent() == 2);
        hook.resume();
        eventually(() -> statistics(BINDING).ackedMsgs() == 1);
        assertThat(hook.requests())
                .extracting(request -> request.header("Reprise-delivery-count"))
                .containsOnly("1");
        assertThat(MemoryBudget.of(broker).usedBytes(MemoryUse.UNSETTLED)).isZero();
    }

    @Test
    void concurrentPostsAreLimitedToTheConnectionCount() {
        IntStream.rangeClosed(1, 9).forEach(n -> queue.put(text("order " + n)));
        configure(hook.port(), Map.of("outgoingConnectionCount", 3L));
        hook.hold();

        start("127.0.0.1");
        eventually(() -> hook.maxConcurrent() == 3);
        hook.resume();

        eventually(() -> settled().size() == 9);
        assertThat(hook.maxConcurrent()).isEqualTo(3);
    }

    @Test
    void postsOneMessageOfAnOrderedGroupAtATime() {
        var settings = engine.vpn()
                .endpoint(EndpointKind.QUEUE, "orders")
                .orElseThrow()
                .settings();
        engine.vpn().changeEndpoint(EndpointKind.QUEUE, "orders", settings.with(Map.of("groupOrderEnabled", true)), -1);
        for (String text : List.of("a0", "a1", "b0")) {
            queue.put(Message.to(TopicName.of("orders/new"))
                    .property("JMSXGroupID", text.substring(0, 1))
                    .property("JMS_Reprise_DuplicateId", text)
                    .build());
        }
        configure(hook.port(), Map.of("outgoingConnectionCount", 2L));
        hook.hold();

        start("127.0.0.1");
        eventually(() -> hook.maxConcurrent() == 2);

        assertThat(hook.requests())
                .map(request -> request.header("Reprise-duplicate-id"))
                .containsOnly("a0", "b0");
        hook.resume();
        eventually(() -> settled().size() == 3);
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 307, 400, 404, 500, 503})
    void non2xxStatusIsAFailedAttemptAndRedirectsAreNotFollowed(int status) {
        queue.put(text("an order"));
        configure(hook.port(), Map.of());
        hook.respondWith(status);
        start("127.0.0.1");
        eventually(() -> queue.events().contains("failed 1"));

        hook.respondWith(200);

        eventually(() -> queue.events().contains("accepted 1"));
        assertThat(hook.requests()).extracting(WebHook.Request::path).containsOnly("/in?a=1");
        assertThat(hook.requests().get(1).header("Reprise-delivery-count")).isEqualTo("2");
        assertThat(statistics(CONSUMER).lastFailureReason()).startsWith("answered " + status);
        assertThat(statistics(CONSUMER).failedMsgs()).isEqualTo(hook.requests().size() - 1L);
        assertThat(isAlarmActive()).isFalse();
    }

    @Test
    void responseTimeoutIsAFailedAttempt() {
        queue.put(text("an order"));
        configure(hook.port(), Map.of("maxPostWaitTime", 1L));
        hook.hold();

        start("127.0.0.1");
        eventually(() -> hook.requests().size() == 1);

        advanceSeconds(1);

        eventually(() -> queue.events().contains("failed 1"));
        assertThat(statistics(CONSUMER).lastFailureReason()).isEqualTo("the response timed out");
    }

    @Test
    void aResetOfTheConnectionAfterTheRequestIsAFailedAttempt() throws IOException {
        try (ResettingTarget resetting = new ResettingTarget(true)) {
            queue.put(text("an order"));
            configure(resetting.port(), Map.of());

            start("127.0.0.1");

            eventually(() -> queue.events().contains("failed 1"));
            assertThat(statistics(CONSUMER).lastFailureReason()).startsWith("no answer: ");
            pushing.stop();
        }
    }

    @Test
    void aResetOfTheConnectionBeforeTheRequestCountsOnlyIfTheRequestWasBegun() throws IOException {
        try (ResettingTarget resetting = new ResettingTarget(false)) {
            queue.put(text("an order"));
            configure(resetting.port(), Map.of());

            start("127.0.0.1");

            eventually(() -> !settled().isEmpty());
            pushing.stop();
            PushStatistics stats = statistics(CONSUMER);
            boolean begun = settled().get(0).equals("failed 1");
            assertThat(begun ? stats.failedMsgs() : stats.unreachedMsgs()).isPositive();
            assertThat(stats.lastFailureReason()).matches("no (answer|connection): .*");
            eventually(() -> resetting.connections() > 0);
        }
    }

    @Test
    void unreachableTargetDoesNotCountAsAnAttempt() throws IOException {
        try (ClosedPort closed = new ClosedPort()) {
            queue.put(text("one"));
            queue.put(text("two"));
            configure(closed.port(), Map.of("outgoingConnectionCount", 2L));
            start("127.0.0.1");

            retryUntil(() -> statistics(CONSUMER).unreachedMsgs() >= 4);
            assertThat(isAlarmActive()).isTrue();
            assertThat(statistics(POINT).up()).isFalse();
            assertThat(queue.events()).doesNotContain("failed 1", "failed 2");

            try (WebHook recovered = closed.open()) {
                retryUntil(() -> queue.events().containsAll(List.of("accepted 1", "accepted 2")));
                assertThat(recovered.requests())
                        .extracting(request -> request.header("Reprise-delivery-count"))
                        .containsOnly("1");
                assertThat(statistics(CONSUMER).failedMsgs()).isZero();
                eventually(() -> !isAlarmActive() && statistics(POINT).up());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1:1", "0.0.0.0/0", "hooks.example.com", "[::/0]"})
    void takesNoMessageForATargetThatIsNotAllowed(String allowed) {
        queue.put(text("an order"));
        configure(hook.port(), Map.of());

        start(allowed);

        retryUntil(() -> statistics(CONSUMER).refusedAttempts() >= 2);
        assertThat(hook.requests()).isEmpty();
        assertThat(settled()).isEmpty();
        assertThat(isAlarmActive()).isTrue();
        assertThat(statistics(CONSUMER).lastFailureReason())
                .isEqualTo("not allowed by the server's reprise.web.push.allowedTargets: 127.0.0.1 port " + hook.port()
                        + " at [127.0.0.1]");
    }

    @Test
    void hostThatLaterResolvesToAForbiddenAddressIsRefused() throws IOException {
        List<InetAddress> addresses = new CopyOnWriteArrayList<>(List.of(InetAddress.getByName("127.0.0.1")));
        configure(hook.port(), Map.of("remoteHost", "rebound.example"));
        start("127.0.0.1,rebound.example", host -> addresses.toArray(InetAddress[]::new));
        queue.put(text("one"));
        eventually(() -> statistics(BINDING).ackedMsgs() == 1);
        executor.awaitIdle();
        assertThat(hook.requests().get(0).header("Host")).isEqualTo("rebound.example:" + hook.port());

        try (WebHook forbidden = hook.onSamePortAt("127.0.0.2")) {
            addresses.set(0, InetAddress.getByName("127.0.0.2"));
            queue.put(text("two"));

            eventually(() -> statistics(CONSUMER).refusedAttempts() >= 1);
            assertThat(hook.requests()).as("though a connection is open").hasSize(1);
            assertThat(forbidden.requests()).isEmpty();
            assertThat(settled()).containsExactly("accepted 1");
        }
    }

    static Stream<CommitOutcome> noAcknowledgements() {
        return Stream.of(
                new CommitOutcome.Rejected(ErrorCode.DATABASE_UNAVAILABLE, "it is away"),
                new CommitOutcome.Unknown("lost the database"));
    }

    /** The acknowledgement is not confirmed, so the target gets the message again with a higher delivery count. */
    @ParameterizedTest
    @MethodSource("noAcknowledgements")
    void failedAcknowledgementAfter2xxIsAFailedAttempt(CommitOutcome outcome) {
        engine.failCommits(outcome);
        queue.put(text("an order"));
        configure(hook.port(), Map.of());
        start("127.0.0.1");
        eventually(() -> queue.events().contains("failed 1"));

        engine.restoreCommits();

        eventually(() -> queue.events().contains("accepted 1"));
        assertThat(hook.requests().get(1).header("Reprise-delivery-count")).isEqualTo("2");
        assertThat(statistics(CONSUMER).lastFailureReason())
                .startsWith("accepted by the target, but not acknowledged: ");
    }

    @Test
    void configurationChangeAppliesAfterInFlightPostsAreSettled() {
        queue.put(text("one"));
        configure(hook.port(), Map.of());
        hook.hold();
        start("127.0.0.1");
        eventually(() -> hook.requests().size() == 1);

        change(BINDING, Map.of("postRequestTarget", "/other"));
        eventually(() -> !statistics(BINDING).up());
        queue.put(text("two"));
        assertThat(queue.binds()).hasSize(1);
        hook.resume();

        retryUntil(() -> settled().size() == 2);
        assertThat(settled()).containsExactly("accepted 1", "accepted 2");
        assertThat(hook.requests()).extracting(WebHook.Request::path).containsExactly("/in?a=1", "/other");
    }

    @Test
    void disabledDeliveryPointSettlesInFlightPostsAndStops() {
        queue.put(text("one"));
        queue.put(text("two"));
        configure(hook.port(), Map.of());
        hook.hold();
        start("127.0.0.1");
        eventually(() -> hook.requests().size() == 1);

        change(POINT, Map.of("enabled", false));
        eventually(() -> !statistics(BINDING).up());
        hook.resume();

        eventually(() -> queue.events().contains("closed"));
        assertThat(queue.events()).containsExactly("accepted 1", "closed");
        queue.awaitBacklog(Map.of(2L, 0));
        assertThat(hook.requests()).hasSize(1);
        eventually(() -> !statistics(POINT).up());
    }

    @Test
    void deletedDeliveryPointClosesItsFlow() {
        configure(hook.port(), Map.of());
        start("127.0.0.1");
        eventually(() -> statistics(POINT).up());

        engine.vpn().objects().delete(POINT, -1);
        tick();

        eventually(() -> queue.events().contains("closed"));
    }

    @Test
    void bindsAgainWhenTheBrokerHasEndedTheFlow() {
        configure(hook.port(), Map.of());
        start("127.0.0.1");
        eventually(() -> queue.binds().size() == 1);

        queue.endFlows();

        // The binding notices without a tick, and does not spin while it waits for one.
        eventually(() -> !statistics(BINDING).up());
        executor.awaitIdle();
        assertThat(statistics(BINDING).lastFailureReason()).contains("deleted");
        tick();
        assertThat(queue.binds()).hasSize(2);
        queue.put(text("an order"));
        eventually(() -> queue.events().contains("accepted 1"));
    }

    @Test
    void doesNotRebindBeforeInFlightPostsAreSettled() {
        queue.put(text("one"));
        configure(hook.port(), Map.of());
        hook.hold();
        start("127.0.0.1");
        eventually(() -> hook.requests().size() == 1);

        queue.endFlows();
        tick();
        assertThat(statistics(BINDING).up()).isFalse();
        advanceSeconds(2);
        assertThat(queue.binds()).hasSize(1);
        assertThat(settled()).isEmpty();
        hook.resume();

        retryUntil(() -> queue.binds().size() == 2);
        assertThat(settled()).containsExactly("accepted 1");
    }

    @Test
    void messageIsNotPostedIfItsDeliveryCannotBeRecorded() {
        engine.spy().refuse(ConsumerSession.class, "present", ErrorCode.DATABASE_UNAVAILABLE);
        queue.put(text("one"));
        configure(hook.port(), Map.of());
        start("127.0.0.1");
        eventually(() -> settled().contains("returned 1"));
        assertThat(hook.requests()).isEmpty();

        engine.spy().restore(ConsumerSession.class, "present");
        tick();

        eventually(() -> settled().contains("accepted 1"));
        assertThat(hook.requests().get(0).header("Reprise-delivery-count")).isEqualTo("1");
    }

    @Test
    void stoppingTheApplicationEndsFlowsThreadsAndTimers() {
        queue.put(text("one"));
        configure(hook.port(), Map.of());
        hook.hold();
        start("127.0.0.1");
        eventually(() -> hook.requests().size() == 1);

        pushing.stop();

        assertThat(queue.events()).contains("closed");
        queue.awaitBacklog(Map.of(1L, 1));
        eventually(() -> threads.stream().noneMatch(Thread::isAlive));
        executor.awaitIdle();
        assertThat(executor.getQueue())
                .as("no more ticks")
                .allMatch(task -> ((java.util.concurrent.Future<?>) task).isCancelled());
    }

    @Test
    void postsACloudEventInBinaryMode() {
        queue.put(Message.to(TopicName.of("orders/new"))
                .contentType("application/json")
                .body(BodyKind.TEXT, "{}".getBytes(StandardCharsets.UTF_8))
                .property("cloudEvents_specversion", "1.0")
                .property("cloudEvents_id", "17 %")
                .property("cloudEvents_source", "/shop")
                .property("cloudEvents_type", "order.new")
                .property("evil", "a\r\nX-Evil: 1")
                .build());
        configure(hook.port(), Map.of());

        start("127.0.0.1");

        eventually(() -> !hook.requests().isEmpty());
        WebHook.Request request = hook.requests().get(0);
        assertThat(request.header("Ce-id")).isEqualTo("17%20%25");
        assertThat(request.header("Ce-type")).isEqualTo("order.new");
        assertThat(request.header("Content-type")).isEqualTo("application/json");
        assertThat(request.headers().keySet()).noneMatch(name -> name.contains("cloudevents") || name.equals("X-evil"));
        assertThat(request.header("Reprise-omitted")).isEqualTo("Solace-User-Property-evil");
    }

    @Test
    void aPromotedDirectMessageIsNonPersistent() {
        broker.vpn("default").live().publish(text("one").withDeliveryMode(DeliveryMode.DIRECT));
        configure(hook.port(), Map.of());
        start("127.0.0.1");

        eventually(() -> !hook.requests().isEmpty());
        assertThat(hook.requests().get(0).header("Solace-delivery-mode")).isEqualTo("Non-Persistent");
    }

    @Test
    void aBindingThatCannotReadDoesNotFloodTheLog() {
        engine.spy().intercept(ConsumerSession.class, "takeNow", call -> {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "cannot be read");
        });
        configure(hook.port(), Map.of());

        try (LogLines log = new LogLines(Binding.class)) {
            start("127.0.0.1");
            retryUntil(() -> log.count() >= 3);

            log.assertNoFlood(3);
        }
    }
}
