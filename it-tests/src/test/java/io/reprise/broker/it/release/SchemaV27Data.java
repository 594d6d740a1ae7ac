package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.DEFAULTS;
import static io.reprise.broker.it.release.SampleData.message;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.List;
import java.util.Map;

/** The part of {@link SampleData} that needs format level 4. {@link SchemaV27Checks} checks it. */
record SchemaV27Data(SampleData data, Replay replay, Caller caller) {
    static final RecoveryOptions BATCHES = RecoveryOptions.DROP_SENDS.inBatchesOf(50);

    /** Requires the replay log. Comes last, because it changes the defaults of new queues. */
    void write() {
        redo("differed", RecoveryOptions.DROP_SENDS);
        data.receive("differed", 1, delivery -> data.vpn.commit(WorkUnit.acknowledging(delivery)));
        redo("comparing", RecoveryOptions.DROP_SENDS);
        redo("batched", BATCHES);
        data.createQueue("identified", DEFAULTS);
        replay.restorePoints(caller)
                .create(new RestorePointRequest(
                        "identified",
                        false,
                        EndpointNames.ofQueues("identified"),
                        "",
                        List.of(),
                        Map.of("shop", "0123456789abcdef"),
                        ""));
        data.createQueue("in-order", DEFAULTS.with(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED, true));
        data.administration.changeVpn(
                data.administration
                        .vpn()
                        .settings()
                        .with(VpnAttributes.CLOSED, true)
                        .with(VpnAttributes.DEFAULT_MAX_REDELIVERY, 9L),
                -1);
    }

    /** Starts to redo one transaction, which sent a receipt. The point and the queue have the same name. */
    private void redo(String name, RecoveryOptions options) {
        data.createQueue(name, DEFAULTS);
        data.publish(message(name + "/1", "order"));
        EndpointNames queue = EndpointNames.ofQueues(name);
        replay.restorePoints(caller).create(RestorePointRequest.named(name).of(queue));
        data.receive(name, 1, delivery -> data.vpn.commit(SchemaV24Data.withReceipt(name, delivery)));
        Recoveries recoveries = replay.recoveries(caller);
        long id = recoveries.begin(new RecoveryRequest(name, queue, options)).id();
        await().until(() -> recoveries.get(id).state() == RecoveryState.STOPPED);
        recoveries.redo(id, options);
    }
}
