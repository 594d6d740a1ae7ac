package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.ScriptedBean.Result;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Runs one bean on each node, and checks the promises of docs/redelivery.md about outages and probes. */
final class OutageLedger {
    private static final int LIMIT = 5;
    private static final int MAX_RECOVERY_ROUNDS = 500;

    boolean serviceUp;
    private final World world;
    private final OutageSteps.Deploy deploy;
    private final List<ScriptedBean> beans = new ArrayList<>();

    /** The messages that are neither processed nor dead letters, in the order of sending. */
    private final Map<String, Expected> waiting = new LinkedHashMap<>();

    private static final class Expected {
        int minAttempts;
        int maxAttempts;
        /** The successes since its first delivery began, less the probes that have been counted. */
        int unusedSuccesses;

        boolean wasDelivered;
        boolean needsSuccess;
        final Set<ScriptedBean> failedBy = new HashSet<>();
        boolean isProbe;
    }

    OutageLedger(World world, OutageSteps.Deploy deploy) {
        this.world = world;
        this.deploy = deploy;
        world.administration()
                .createEndpoint(
                        EndpointKind.QUEUE, "q", ScriptedBean.queue(deploy.type()), List.of(TopicFilter.of("t")));
        bind();
    }

    private void bind() {
        for (int node = 0; node < deploy.nodes(); node++) {
            beans.add(new ScriptedBean(world.deployment.broker(node), deploy.sessions(), LIMIT, deploy.selector()));
        }
    }

    void publish(String text) {
        world.connect(0, false).vpn().commit(ScriptedBean.publishing(text)).orThrow();
        waiting.put(text, new Expected());
    }

    void start(int node) {
        Optional<ConsumerPause> pause = beans.get(node).pause();
        List<Delivery> started = beans.get(node).start();
        removeDeadLetters();
        pause.ifPresent(paused -> Violation.check(
                started.size() <= (paused.nextProbeMillis() <= world.ledger.nowMillis() ? 1 : 0),
                "one probe per interval",
                "%s got %s",
                paused,
                started));
        for (Delivery delivery : started) {
            String text = TestVpn.text(delivery);
            checkCount(text, delivery.deliveryCount() - 1);
            expected(text).wasDelivered = true;
            expected(text).isProbe = pause.isPresent();
            Violation.check(
                    waiting.keySet().stream()
                            .takeWhile(earlier -> !earlier.equals(text))
                            .noneMatch(earlier -> mustPrecede(earlier, text)),
                    "order of probes",
                    "%s overtook one of %s",
                    text,
                    waiting.keySet());
        }
    }

    private boolean mustPrecede(String earlier, String later) {
        return isOrdered()
                || (List.of("grouped", "partitioned").contains(deploy.type()) && earlier.charAt(0) == later.charAt(0));
    }

    private boolean isOrdered() {
        return deploy.type().equals("exclusive") && deploy.sessions() == 1;
    }

    void finish(int node, int index, boolean twoPhase) {
        ScriptedBean bean = beans.get(node);
        if (bean.running().isEmpty()) {
            return;
        }
        Delivery delivery = bean.running().get(index % bean.running().size());
        String text = TestVpn.text(delivery);
        Expected message = expected(text);
        Result result = resultOf(text);
        boolean spared = result == Result.OUTAGE
                || (bean.pause().isPresent() && !isOrdered() && !(message.isProbe && message.failedBy.contains(bean)));
        message.needsSuccess = bean.pause().isPresent() && !isOrdered() && hasFailedAnother(bean, message);
        bean.finish(delivery, result, twoPhase);
        world.awaitEngine();
        if (result == Result.SUCCESS) {
            waiting.remove(text);
            waiting.values().stream().filter(other -> other.wasDelivered).forEach(other -> other.unusedSuccesses++);
            Violation.check(!message.isProbe || bean.pause().isEmpty(), "paused after a good probe", "%s", text);
        } else {
            message.failedBy.add(bean);
            message.maxAttempts += spared ? 0 : 1;
        }
    }

    private boolean hasFailedAnother(ScriptedBean bean, Expected message) {
        removeDeadLetters();
        return waiting.values().stream().anyMatch(other -> other != message && other.failedBy.contains(bean));
    }

    private Result resultOf(String text) {
        if (!serviceUp) {
            return deploy.named() ? Result.OUTAGE : Result.FAILURE;
        }
        return text.endsWith("!") ? Result.FAILURE : Result.SUCCESS;
    }

    void restartOwner(Deployment.Fault fault) {
        Optional<Long> since = pausedSince();
        beans.forEach(bean -> bean.running().forEach(delivery -> expected(TestVpn.text(delivery)).maxAttempts++));
        world.deployment.inject(fault, world.deployment.ownerNode());
        world.threads.runRetries();
        beans.forEach(ScriptedBean::close);
        beans.clear();
        bind();
        Violation.check(
                since.isEmpty() || since.equals(pausedSince()), "pause lost", "%s became %s", since, pausedSince());
    }

    private Optional<Long> pausedSince() {
        return world.monitor().endpointHealth(EndpointKind.QUEUE, "q").pause().map(ConsumerPause::sinceMillis);
    }

    /** With the service up and occasional good messages, every message must end and every bean must resume. */
    void recover() {
        serviceUp = true;
        for (int round = 0; !waiting.isEmpty() || pausedSince().isPresent(); round++) {
            Violation.check(round < MAX_RECOVERY_ROUNDS, "paused for good", "%s remain", waiting.keySet());
            if (round % 10 == 9) {
                for (char group : "wxyz".toCharArray()) {
                    publish(group + "" + round);
                }
            }
            new TimeSteps.Advance((int) ScriptedBean.INTERVAL.toMillis(), round % 10 == 0).apply(world);
            world.awaitEngine();
            for (int turn = 0; turn < beans.size(); turn++) {
                int node = (turn + round / 10) % beans.size();
                start(node);
                beans.get(node).running().forEach(delivery -> finish(node, 0, false));
            }
        }
    }

    private void removeDeadLetters() {
        world.awaitEngine();
        ScriptedBean.deadLetters(TestClient.of(world.deployment.owner())).forEach((text, attempts) -> {
            if (waiting.containsKey(text)) {
                Violation.check(attempts == LIMIT, "delivery limit", "%s after %d attempts", text, attempts);
                checkCount(text, attempts);
                waiting.remove(text);
            }
        });
    }

    private void checkCount(String text, int attempts) {
        Expected message = expected(text);
        Violation.check(
                attempts >= message.minAttempts && attempts <= message.maxAttempts,
                "attempts during an outage",
                "%s has %d, expected %d to %d",
                text,
                attempts,
                message.minAttempts,
                message.maxAttempts);
        message.unusedSuccesses -= message.needsSuccess ? attempts - message.minAttempts : 0;
        message.needsSuccess = false;
        Violation.check(message.unusedSuccesses >= 0, "one attempt per success", "%s has %d", text, attempts);
        message.minAttempts = attempts;
        message.maxAttempts = attempts;
    }

    private Expected expected(String text) {
        return Objects.requireNonNull(waiting.get(text), () -> text + " has already ended");
    }
}
