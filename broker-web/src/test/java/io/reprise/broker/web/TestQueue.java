package io.reprise.broker.web;

import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A non-exclusive queue that subscribes to every topic, with a record of its consumers' calls. One per engine.
 * Thread-safe.
 */
public final class TestQueue {
    private final TestEngine engine;
    private final String name;
    private final Set<Object> waiting = ConcurrentHashMap.newKeySet();

    public TestQueue(TestEngine engine, String name) {
        this.engine = engine;
        this.name = name;
        create();
        engine.spy().intercept(ConsumerSession.class, "whenAvailable", call -> {
            waiting.add(call.target());
            ((ConsumerSession) call.target()).whenAvailable(() -> {
                waiting.remove(call.target());
                call.argument(Runnable.class).run();
            });
            return null;
        });
    }

    private void create() {
        engine.createEndpoint(EndpointKind.QUEUE, name, ">");
        change(Map.of("accessType", "non-exclusive"));
    }

    public void put(Message message) {
        engine.publish(message);
    }

    /** Streams a generated body to the queue. */
    public void putLarge(int length) {
        LargeMessages.publish(engine.broker().vpn("default"), name, length);
    }

    public void change(Map<String, ?> change) {
        engine.changeEndpoint(EndpointKind.QUEUE, name, change);
    }

    /** Ends every flow by deleting the queue, then creates it again. */
    public void endFlows() {
        engine.vpn().deleteEndpoint(EndpointKind.QUEUE, name);
        create();
    }

    /** The number of consumer sessions that are waiting to be told that a message is available. */
    public int waiting() {
        return waiting.size();
    }

    /** The successful binds. */
    public List<BindRequest> binds() {
        return engine.spy()
                .calls(RedeliverySpi.class, "bindFlow")
                .filter(Call::hasReturned)
                .map(call -> call.argument(BindRequest.class))
                .toList();
    }

    /** Waits until the queue holds exactly these messages, all available, given as message id to delivery count. */
    public void awaitBacklog(Map<Long, Integer> deliveryCounts) {
        await().untilAsserted(() -> {
            List<MessageView> backlog =
                    engine.vpn().messages(EndpointKind.QUEUE, name).after(0, 100);
            assertThat(backlog).allMatch(message -> message.state() == MessageState.FREE);
            assertThat(backlog.stream().collect(Collectors.toMap(MessageView::msgId, MessageView::deliveryCount)))
                    .isEqualTo(deliveryCounts);
        });
    }

    /**
     * Settlements and closed sessions, in order: {@code accepted 1}, {@code failed 2} (counted), {@code returned 3} (not counted), {@code
     * rejected 4}, {@code closed}.
     */
    public List<String> events() {
        Set<Object> closed = new HashSet<>();
        return engine.spy()
                .calls()
                .filter(call -> call.target() instanceof VpnSpi || call.target() instanceof ConsumerSession)
                .filter(Call::hasReturned)
                .filter(call -> !call.name().equals("close") || closed.add(call.target()))
                .flatMap(TestQueue::eventsOf)
                .toList();
    }

    private static Stream<String> eventsOf(Call call) {
        return switch (call.name()) {
            case "commit" -> accepted(call, call.result(CommitOutcome.class));
            case "submit" -> accepted(call, call.result(PendingOutcome.class).await());
            case "fail" -> Stream.of("failed " + call.argument(Delivery.class).msgId());
            case "apply" ->
                Stream.of((call.argument(DeliveryAction.class) == DeliveryAction.FAIL ? "failed " : "returned ")
                        + call.argument(Delivery.class).msgId());
            case "reject" ->
                Stream.of("rejected " + call.argument(Delivery.class).msgId());
            case "close" -> Stream.of("closed");
            default -> Stream.empty();
        };
    }

    private static Stream<String> accepted(Call call, CommitOutcome outcome) {
        return call.argument(WorkUnit.class).acknowledgements().stream()
                .filter(delivery -> outcome instanceof CommitOutcome.Stored)
                .map(delivery -> "accepted " + delivery.msgId());
    }
}
