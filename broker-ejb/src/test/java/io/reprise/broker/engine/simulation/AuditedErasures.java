package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The erasures of an audited trace. Each must complete once nothing holds its messages, and then leave none of them anywhere. */
final class AuditedErasures {
    private static final int MAX_ROUNDS = 30;

    /** Every send so far, whatever its outcome. */
    final List<AuditedSend> sends = new ArrayList<>();

    private final Map<String, List<AuditedSend>> byJob = new HashMap<>();

    /** Starts to erase the messages with a key, on one topic or all. The following steps run while the job does. */
    record Erase(int key, String topic) implements Step {
        static Erase draw(RandomChoices choices) {
            return new Erase(choices.below(Send.KEYS), choices.pick("", "", "t/0"));
        }

        @Override
        public void apply(World world) {
            world.audit.erasures.start(world, this);
        }
    }

    private void start(World world, Erase request) {
        List<AuditedSend> matching = sends.stream()
                .filter(sent -> sent.send.key() == request.key
                        && (request.topic.isEmpty() || sent.send.topic().equals(request.topic)))
                .toList();
        matching.forEach(sent -> sent.erased = true);
        byJob.put(
                jobs(world)
                        .start(new ErasureCriteria("k = " + request.key, request.topic, List.of()), false, "test")
                        .id(),
                matching);
    }

    private static Erasures jobs(World world) {
        return world.deployment.broker(0).replay().erasures(Caller.management(Broker.DEFAULT_VPN));
    }

    /** Checks the jobs that have completed since the last call. */
    void observe(World world) {
        for (String id : List.copyOf(byJob.keySet())) {
            if (jobs(world).find(id).orElseThrow().state() == ErasureState.COMPLETE) {
                checkGone(world, byJob.remove(id));
            }
        }
    }

    private static void checkGone(World world, List<AuditedSend> erased) {
        String dump = world.deployment.store().dump();
        erased.forEach(sent -> Violation.check(
                !dump.contains(Objects.requireNonNullElse(sent.correction, sent.storedPrefix)),
                "erased message stored",
                "%s",
                sent.send));
        for (AuditedEndpoint endpoint : world.audit.endpoints()) {
            endpoint.messages.forEach(message -> Violation.check(
                    !erased.contains(message.sent), "erased message queued", "%s on %s", message, endpoint));
        }
    }

    void awaitAll(World world) {
        for (int round = 0; !byJob.isEmpty(); round++) {
            Violation.check(
                    round < MAX_ROUNDS, "erasure stuck", "%s", jobs(world).list());
            new TimeSteps.Advance(5_000, true).apply(world);
            world.checkWithinStep.run();
        }
    }
}
