package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Steps on temporary queues, which are addressed by their slot. */
final class TemporarySteps {
    private static final int SLOTS = 2;

    private TemporarySteps() {}

    /** Creates a queue, after closing the slot's previous one. */
    record Create(int slot, int node) implements Step {
        static Create draw(RandomChoices choices) {
            return new Create(choices.below(SLOTS), choices.node());
        }

        @Override
        public void apply(World world) {
            Optional.ofNullable(world.temporaryQueues.get(slot)).ifPresent(old -> {
                old.handle().close();
                old.ended(world);
            });
            TemporaryEndpoint handle = world.connect(node, true).createTemporary(new TemporaryRequest.Queue());
            world.temporaryQueues.put(slot, new TemporaryQueue(slot, node, handle, new ArrayList<>()));
        }
    }

    /** Another user sends to the queue and tries to read it. Only the creator may bind and browse. */
    record Use(int slot, int node, int number) implements Step {
        static Use draw(RandomChoices choices) {
            return new Use(choices.below(SLOTS), choices.node(), choices.nextNumber());
        }

        @Override
        public void apply(World world) {
            TemporaryQueue queue = world.temporaryQueues.get(slot);
            if (queue == null) {
                return;
            }
            CommitOutcome outcome = queue.send(world, node, number);
            Violation.check(outcome instanceof CommitOutcome.Stored, "temporary send", "%s: %s", queue, outcome);
            queue.numbers().add(number);

            MessageVpn other = TemporaryQueue.asOtherUser(world, node);
            checkDenied(queue, () -> bind(other, queue).close());
            checkDenied(queue, () -> browse(other, queue));

            MessageVpn creator = world.connect(queue.node(), true);
            bind(creator, queue).close();
            List<Integer> shown = browse(creator, queue);
            Violation.check(
                    shown.equals(queue.numbers()), "temporary content", "%s instead of %s", shown, queue.numbers());
        }
    }

    private static Flow bind(MessageVpn vpn, TemporaryQueue queue) {
        return vpn.bind(new BindRequest(
                EndpointKind.QUEUE, queue.name(), "reader", "", Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    private static List<Integer> browse(MessageVpn vpn, TemporaryQueue queue) {
        Browse browse = vpn.browse(EndpointKind.QUEUE, queue.name(), "");
        return Stream.generate(browse::next)
                .takeWhile(Objects::nonNull)
                .map(stored -> Send.numberOf(stored.message()))
                .toList();
    }

    private static void checkDenied(TemporaryQueue queue, Runnable read) {
        try {
            read.run();
        } catch (BrokerException e) {
            Violation.check(e.code() == ErrorCode.ACCESS_DENIED, "temporary refusal", "%s", e.getMessage());
            return;
        }
        throw new Violation("temporary queue not private", "another user read " + queue, null);
    }
}
