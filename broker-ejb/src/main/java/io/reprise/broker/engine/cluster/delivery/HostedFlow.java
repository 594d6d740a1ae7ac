package io.reprise.broker.engine.cluster.delivery;

import io.reprise.broker.engine.cluster.Link;
import io.reprise.broker.engine.cluster.ServiceId;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.CommittingFlow;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import io.reprise.broker.model.spi.consumer.ProbingFlow;
import io.reprise.broker.model.work.SerialExecutor;
import java.util.concurrent.Executor;

/**
 * A flow that the VPN's owner has bound for a consumer on another node.
 *
 * @param vpn stores the flow's failed attempts
 * @param reads runs its sessions' reads, which may wait for the database
 */
record HostedFlow(Link link, long id, ConsumerFlow flow, VpnSpi vpn, Executor reads) {
    /** Runs tasks in order on the link's workers. A failed task ends the link, or the other node would wait for its answer for ever. */
    static Executor serialTasks(Link link) {
        return new SerialExecutor(link.workers(), () -> link.end("a delivery task failed"));
    }

    ProbingFlow probing() {
        return (ProbingFlow) FlowDecorator.unwrap(flow);
    }

    void enableProbes(PausePolicy policy) {
        probing().enableProbes(policy, this::reportPause);
        reportPause();
    }

    void reportUnfinishedCommit(String commit) {
        ((CommittingFlow) FlowDecorator.unwrap(flow)).reportUnfinishedCommit(commit);
    }

    void resume() {
        probing().resume();
        reportPause();
    }

    /** Synchronized, so that the last notice has the latest state. */
    private synchronized void reportPause() {
        link.send(
                ServiceId.DELIVERY,
                Codecs.PAUSE
                        .writeNullable(
                                Notice.PAUSE_CHANGED.to(id), probing().pause().orElse(null))
                        .toByteArray());
    }

    void reportIfEnded() {
        flow.end().ifPresent(this::reportEnd);
    }

    void reportEnd(FlowEnd end) {
        link.send(
                ServiceId.DELIVERY,
                Codecs.FLOW_END.write(Notice.FLOW_ENDED.to(id), end).toByteArray());
    }
}
