package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.QueueFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.logging.StackFrames;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageSelection;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterGroupsTest extends QueueFixture {
    private static final Duration ENOUGH = Duration.ofMinutes(5);
    private static final String LOOKUP = "com.shop.Customers.find(Customers.java:31)";
    private static final String DRIVER = "org.mariadb.jdbc.export.ExceptionFactory.create(ExceptionFactory.java:301)";

    private DeadLetterCounts counts(String source, Duration timeLimit) {
        return messages(DMQ).countDeadLetters(new DeadLetterFilter(source, ""), timeLimit);
    }

    private void deadLetterMany(int count) {
        publishMany(count);
        messages("q").deadLetter("");
    }

    private void fail(DeliveryFailure... failures) {
        change("q", Map.of("maxRedelivery", 1));
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            for (DeliveryFailure failure : failures) {
                Delivery delivery = broker.publishAndReceive(session, "t", failure.message());
                delivery.recordFailure(failure);
                session.apply(delivery, DeliveryAction.FAIL);
            }
        }
        broker.awaitIdle();
    }

    private static DeliveryFailure thrown(String text, String frames) {
        return new DeliveryFailure("java.lang.IllegalStateException", text, frames, List.of(), 0, "");
    }

    private List<DeadLetterGroup> texts() {
        return counts("", ENOUGH).groups().stream()
                .flatMap(line ->
                        messages(DMQ).countDeadLetters(new DeadLetterFilter("", line.id()), ENOUGH).groups().stream())
                .toList();
    }

    private List<Long> groupSizes() {
        return texts().stream().map(DeadLetterGroup::messages).toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {LOOKUP, DRIVER, DRIVER + "\n" + LOOKUP, "com.bank.sdk.Client.fail(Client.java:7)\n" + LOOKUP})
    void causesThatAreThrownFromOneLineAreGroupedByTheirText(String frames) {
        fail(
                thrown("Duplicate entry 'a'", frames),
                thrown("A foreign key constraint fails", frames),
                thrown("Duplicate entry 'b'", frames));

        assertThat(groupSizes()).containsExactly(2L, 1L);
    }

    @Test
    void theCallerSeparatesCausesWithTheSameTextOrTheSameHelper() {
        String orElseThrow = "java.util.Optional.orElseThrow(Optional.java:377)\n".repeat(80);
        String require = "com.shop.Checks.require(Checks.java:9)\n";
        fail(
                thrown("No value present", orElseThrow + LOOKUP),
                thrown("No value present", orElseThrow + LOOKUP.replace("31", "38")),
                thrown("Unknown customer", require + LOOKUP),
                thrown("The card has expired", require + LOOKUP.replace("31", "38")));

        assertThat(groupSizes()).containsExactly(1L, 1L, 1L, 1L);
    }

    @Test
    void theIdOfALineSelectsAllItsTexts() {
        fail(
                thrown("Unknown customer ann", LOOKUP),
                thrown("Unknown customer bob", LOOKUP),
                thrown("Unknown customer eve", LOOKUP.replace("31", "38")));

        assertThat(messages(DMQ).retryGroup("70678b119dc5").retried()).isEqualTo(2);
        assertThat(drain("q")).containsExactly("Unknown customer ann", "Unknown customer bob");
    }

    @Test
    void anAddressInTheTextDoesNotSplitAGroupButAnotherLineDoes() {
        String container = "\norg.jboss.invocation.InterceptorContext.proceed(InterceptorContext.java:422)".repeat(80);
        fail(
                thrown("Unknown customer ann@example.org", LOOKUP),
                thrown("Unknown customer zoë2@example.com", LOOKUP + container),
                thrown("Unknown customer eve@example.org", LOOKUP.replace("31", "38") + container));

        assertThat(texts())
                .allMatch(group ->
                        group.sample().orElseThrow().deadLetterGroupId().equals(group.id()))
                .extracting(
                        DeadLetterGroup::messages,
                        group -> group.sample()
                                .orElseThrow()
                                .lastFailure()
                                .orElseThrow()
                                .message())
                .containsExactly(
                        tuple(2L, "Unknown customer ann@example.org"), tuple(1L, "Unknown customer eve@example.org"));
    }

    @Test
    void theApplicationsFrameIsFoundBelowADeepLibraryAndInAWrapper() {
        StackTraceElement[] stack = new StackTraceElement[40];
        Arrays.fill(stack, new StackTraceElement("sun.security.ssl.Alert", "create", "Alert.java", 1));
        String onlyPlatform = StackFrames.formatWithApplication(stack, 12);
        stack[20] = new StackTraceElement("com.shop.Bank$$$view1", "charge", null, -1);
        stack[30] = new StackTraceElement("com.shop.Customers", "find", "Customers.java", 31);

        assertThat(thrown("x", StackFrames.formatWithApplication(stack, 12)).thrownAt())
                .isEqualTo(LOOKUP);
        assertThat(new DeliveryFailure(
                                "Wrapper",
                                "",
                                LOOKUP,
                                List.of(new DeliveryFailure.Cause("Ssl", "", onlyPlatform)),
                                0,
                                "")
                        .thrownAt())
                .isEqualTo(LOOKUP);
        assertThat(thrown("x", onlyPlatform).thrownAt()).isEqualTo("sun.security.ssl.Alert.create(Alert.java:1)");
    }

    @Test
    void aMessageHasTheIdOfItsTextWhichSelectsNoOther() {
        fail(thrown("Unknown customer ann", LOOKUP), thrown("Unknown customer bob", LOOKUP));
        String idOfBob = messages(DMQ).after(0, 2).get(1).deadLetterGroupId();

        assertThat(texts()).extracting(DeadLetterGroup::id).hasSize(2).contains(idOfBob);
        assertThat(messages(DMQ)
                        .countDeadLetters(new DeadLetterFilter("q", idOfBob), ENOUGH)
                        .groups())
                .extracting(DeadLetterGroup::id)
                .containsExactly(idOfBob);

        assertThat(messages(DMQ).countMatching(new DeadLetterFilter("q", idOfBob)))
                .isEqualTo(1);
        assertThat(messages(DMQ).retryGroup(idOfBob).retried()).isEqualTo(1);
        assertThat(drain("q")).containsExactly("Unknown customer bob");
        assertThat(messages(DMQ).countMatching(new DeadLetterFilter("q", idOfBob)))
                .isZero();
    }

    @Test
    void anIncompleteCountSaysSoAndTheNextCallContinues() {
        deadLetterMany(2_500);

        assertThat(counts("q", Duration.ZERO).uncountedMessages()).isEqualTo(1_500);
        messages(DMQ).deleteOne(Collections.max(broker.messageIdsOn(DMQ)));
        assertThat(counts("q", Duration.ZERO).uncountedMessages()).isEqualTo(499);
        assertThat(counts("q", Duration.ZERO).groups())
                .extracting(DeadLetterGroup::messages)
                .containsExactly(2_499L);

        broker.clock.advance(Duration.ofHours(2));
        broker.backgroundTasks.runAll();
        assertThat(counts("q", Duration.ZERO).uncountedMessages())
                .as("after the idle index was dropped")
                .isEqualTo(1_499);
    }

    /** The API asks for the texts of each line on its page, after the time limit has passed. */
    @Test
    void theTextsOfALineAreListedWithoutCountingMore() {
        deadLetterMany(2_500);
        DeadLetterFilter line = new DeadLetterFilter(
                "", counts("", Duration.ZERO).groups().get(0).id());

        DeadLetterCounts texts = messages(DMQ).countDeadLetters(line, Duration.ZERO);

        assertThat(texts.uncountedMessages()).isEqualTo(1_500);
        assertThat(texts.groups()).extracting(DeadLetterGroup::messages).containsExactly(1_000L);
    }

    @Test
    void aCountFollowsArrivalsAndRemovalsWithoutStartingOver() {
        deadLetterMany(4_500);
        String id = counts("", ENOUGH).groups().get(0).id();
        long newest = Collections.max(broker.messageIdsOn(DMQ));
        broker.clock.advance(Duration.ofMinutes(1));
        deadLetterMany(7);

        assertThat(messages(DMQ)
                        .actOnSelected(
                                new MessageSelection("", "", newest - 2_000), new MessageAction.Delete(), Duration.ZERO)
                        .done())
                .isEqualTo(2_500);
        assertThat(counts("", Duration.ZERO).groups())
                .extracting(DeadLetterGroup::messages)
                .containsExactly(2_007L);
        assertThat(messages(DMQ)
                        .retrySelected(new MessageSelection("", id, newest))
                        .retried())
                .isEqualTo(2_000);
        assertThat(counts("", Duration.ZERO).groups())
                .extracting(DeadLetterGroup::messages, DeadLetterGroup::firstTimeMillis)
                .containsExactly(tuple(7L, broker.clock.millis()));
    }

    @Test
    void aLateLargeGroupIsListedBeforeManySmallOnesWhichAreAddedUp() {
        fail(IntStream.range(0, 1_004)
                .mapToObj(line -> thrown("x", "a.B.c(B.java:" + line + ")"))
                .toArray(DeliveryFailure[]::new));
        deadLetterMany(9);

        DeadLetterCounts counts = counts("q", ENOUGH);

        assertThat(counts.unlistedGroups()).isEqualTo(5);
        assertThat(counts.groups())
                .extracting(DeadLetterGroup::messages)
                .hasSize(1_001)
                .startsWith(9L, 1L)
                .endsWith(5L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "q"})
    void pagesRunFromTheNewestAcrossGapsAndPriorities(String source) {
        for (int count : List.of(3, 900, 1, 40)) {
            broker.publish(Message.to(TopicName.of("t")).priority(count % 10).build())
                    .orThrow();
            deadLetterMany(count);
        }
        List<Long> seen = new ArrayList<>();

        for (SearchProgress at = new SearchProgress(Long.MAX_VALUE, false, false); !at.atEnd(); ) {
            MessageMatches page = messages(DMQ)
                    .find(new DeadLetterFilter(source, ""), new MessageSearch("", at.lastMsgId(), 7, ENOUGH), true);
            page.messages().forEach(message -> seen.add(message.msgId()));
            at = page.progress();
        }

        assertThat(seen)
                .isEqualTo(broker.messageIdsOn(DMQ).stream()
                        .sorted(Comparator.reverseOrder())
                        .toList());
    }

    @Test
    void aReplayOfTheDeadMessageQueueSetsItsGroupsAside() {
        ReplayLogs.enable(broker);
        broker.publish(Message.to(TopicName.queueTopic(DMQ)).build()).orThrow();
        deadLetterMany(3);
        assertThat(counts("q", ENOUGH).groups()).hasSize(1);

        broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, DMQ, ReplayRequest.from(new ReplayStart.Beginning()));
        assertThat(counts("q", ENOUGH).groups()).isEmpty();
        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, DMQ);
        assertThat(counts("q", ENOUGH).groups())
                .extracting(DeadLetterGroup::messages)
                .containsExactly(3L);
    }

    @Test
    void anotherNodeGroupsAndActsByCause() {
        try (InMemoryCluster cluster = InMemoryCluster.start(2)) {
            BrokerSpi other =
                    cluster.node(cluster.node(0).owns("default") ? 1 : 0).broker();
            other.administration("default")
                    .createEndpoint(
                            EndpointKind.QUEUE,
                            "q",
                            TestVpn.queue().with(Map.of("maxRedelivery", 1)),
                            TestVpn.filters("t"));
            TestClient client = TestClient.of(other);
            ConsumerSession session = client.bind(new BindRequest(EndpointKind.QUEUE, "q", "bean"))
                    .openSession();
            for (String name : List.of("ann", "bob")) {
                client.vpn()
                        .commit(WorkUnit.publishing(TestVpn.message("t", name)))
                        .orThrow();
                Delivery delivery = TestVpn.next(session);
                delivery.recordFailure(thrown("Unknown customer " + name + "@example.org", LOOKUP));
                session.apply(delivery, DeliveryAction.FAIL);
            }
            EndpointMessages dead = other.administration("default").messages(EndpointKind.QUEUE, DMQ);
            Awaitility.await().until(() -> dead.count() == 2);

            String lineId = dead.countDeadLetters(DeadLetterFilter.NONE, ENOUGH)
                    .groups()
                    .get(0)
                    .id();
            String id = dead.after(0, 1).get(0).deadLetterGroupId();
            assertThat(dead.countDeadLetters(new DeadLetterFilter("", lineId), ENOUGH)
                            .groups())
                    .extracting(DeadLetterGroup::id)
                    .containsExactly(id);
            assertThat(dead.actOnSelected(
                                    new MessageSelection("", id, Long.MAX_VALUE),
                                    new MessageAction.Delete(),
                                    Duration.ZERO)
                            .done())
                    .isEqualTo(2);
        }
    }
}
