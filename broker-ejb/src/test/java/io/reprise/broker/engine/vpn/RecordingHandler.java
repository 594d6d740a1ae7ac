package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.consumer.DeliveryHandler;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;

/** Records a receiver's callbacks. Its executor runs only when the test polls, so "nothing was delivered" is deterministic. */
final class RecordingHandler implements DeliveryHandler {
    final List<Delivery> deliveries = new ArrayList<>();
    final List<Integer> drains = new ArrayList<>();
    final List<FlowEnd> ends = new ArrayList<>();

    /** An executor that the test thread drives. */
    static final class Tasks implements Executor {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        /** Runs tasks until neither the broker nor this executor has work left. */
        void run(InMemoryBroker broker) {
            while (true) {
                broker.flush(Broker.DEFAULT_VPN);
                broker.awaitWakeUps();
                Runnable task = tasks.poll();
                if (task == null) {
                    return;
                }
                task.run();
            }
        }
    }

    @Override
    public void onDelivery(Delivery delivery) {
        deliveries.add(delivery);
    }

    @Override
    public void onDrained(int unusedCredit) {
        drains.add(unusedCredit);
    }

    @Override
    public void onEnd(FlowEnd end) {
        ends.add(end);
    }

    @Override
    public void onError(RuntimeException cause) {
        throw cause;
    }

    /** Each delivery as {@code text:count}, followed by {@code ?} if it is doubted. */
    List<String> received() {
        return deliveries.stream()
                .map(one -> TestVpn.text(one) + ":" + one.deliveryCount() + (one.doubted() ? "?" : ""))
                .toList();
    }

    long token(int index) {
        return deliveries.get(index).token();
    }
}
