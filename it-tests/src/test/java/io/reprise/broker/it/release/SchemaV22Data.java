package io.reprise.broker.it.release;

import static io.reprise.broker.it.release.SampleData.DEFAULTS;
import static io.reprise.broker.it.release.SampleData.message;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.BackupPosition;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The part of {@link SampleData} that needs format level 2. {@link SchemaV22Checks} checks it. */
record SchemaV22Data(SampleData data, Replay replay, Caller caller) {
    /** Requires the replay log. */
    void write() {
        Stream.of(RestorePoint.Source.values()).forEach(this::backedUpQueue);
        runningRecovery();
        divertedReplay();
        erasure();
        data.createQueue("aging", DEFAULTS.with(EndpointAttributes.MAX_MSG_AGE, 3_600L));
    }

    /** The queue and its point are named after the source. */
    private void backedUpQueue(RestorePoint.Source source) {
        String queue = source.name();
        fill(queue, DEFAULTS, "saved", "lost 1", "lost 2", "waiting");
        acknowledge(queue, 1);
        createPoint(queue, source);
        acknowledge(queue, 2);
    }

    private void createPoint(String queue, RestorePoint.Source source) {
        RestorePoints points = replay.restorePoints(caller);
        RestorePointRequest request = RestorePointRequest.named(queue).of(EndpointNames.ofQueues(queue));
        switch (source) {
            case POSITION -> points.create(request);
            case PAUSE -> {
                String pause =
                        points.pause(request.endpoints(), Duration.ofMinutes(1)).id();
                await().until(() -> points.pauseStatus(pause).openMsgs() == 0);
                points.create(request.during(pause));
                points.resume(pause);
            }
            case DUMP ->
                points.createForBackup(
                        request,
                        new BackupPosition(
                                data.administration.vpn().origin(),
                                data.administration.statistics().lastCommitNo(),
                                System.currentTimeMillis(),
                                List.of()));
        }
    }

    private void runningRecovery() {
        data.createQueue("rejected", DEFAULTS);
        fill(
                "recovering",
                DEFAULTS.with(Map.of("deadMsgQueue", "rejected")),
                "redone",
                "rejected",
                "to redo",
                "waiting");
        createPoint("recovering", RestorePoint.Source.POSITION);
        acknowledge("recovering", 3);
        replay.start(caller, QUEUE, "recovering", ReplayRequest.since("recovering"));
        acknowledge("recovering", 1);
        data.receive("recovering", 1, delivery -> data.vpn.reject(delivery).await());
    }

    /** The start of this replay stores the divert. */
    private void divertedReplay() {
        data.createQueue("routed", DEFAULTS);
        data.createDivert("route", "old-name", "routed/1");
        data.publish(message("old-name", "diverted"));
        acknowledge("routed", 1);
        replay.start(caller, QUEUE, "routed", ReplayRequest.from(new ReplayStart.Beginning()));
    }

    /** A job needs a checkpoint to complete, so it is still running in the VPN that has none. */
    private void erasure() {
        fill("erasing", DEFAULTS, "kept");
        data.publish(message("erasing/private", "erased"));
        Erasures erasures = replay.erasures(caller);
        erasures.start(new ErasureCriteria("", "erasing/private", List.of()), false, "ann");
        ErasureState last =
                caller.vpnName().equals(SampleData.SECOND_VPN) ? ErasureState.SCRUBBING : ErasureState.COMPLETE;
        await().atMost(Duration.ofMinutes(1)).until(() -> erasures.list().get(0).state() == last);
    }

    private void fill(String queue, EndpointSettings settings, String... texts) {
        data.createQueue(queue, settings);
        Stream.of(texts).forEach(text -> data.publish(message(queue + "/1", text)));
    }

    private void acknowledge(String queue, int count) {
        data.receive(queue, count, delivery -> data.vpn.commit(WorkUnit.acknowledging(delivery)));
    }
}
