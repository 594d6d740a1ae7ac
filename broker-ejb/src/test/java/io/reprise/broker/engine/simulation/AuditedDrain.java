package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointName;
import java.util.List;
import java.util.Map;

/** The last step of an audited trace. It lifts the limits, pauses and holds, and consumes every message, to detect those that a change has left stuck. */
record AuditedDrain() implements Step {
    private static final int MAX_ROUNDS = 600;
    private static final String SINK = EndpointName.DEAD_MESSAGE_QUEUE.text();

    /** The quota stays, so that a replay which waits for room must get it from the consumers. */
    private static final Map<String, ?> OPEN = Map.of(
            "egressEnabled",
            true,
            "maxBindCount",
            10,
            "maxDeliveredUnackedMsgsPerFlow",
            1_000,
            "deadMsgQueue",
            SINK,
            "expiryMsgQueue",
            SINK);

    @Override
    public void apply(World world) {
        Audit audit = world.audit;
        List.copyOf(audit.branches.keySet())
                .forEach(branch -> new AuditedClientSteps.Decide(branch, true).apply(world));
        AuditedClientSteps.closeAll(world);
        new Reconfigure(new Target.OfVpn(), Map.of("enabled", true)).apply(world);
        new AuditedPauses.ResumeDelivery().apply(world);
        audit.endpoints().forEach(endpoint -> new TransferSteps.Release(endpoint.config.name()).apply(world));
        for (int round = 0; !owing(audit).isEmpty(); round++) {
            Violation.check(
                    round < MAX_ROUNDS,
                    "stuck at the end",
                    "%s",
                    owing(audit).stream()
                            .map(endpoint ->
                                    endpoint + " owes " + endpoint.messages + ", replay=" + (endpoint.replay != null))
                            .toList());
            List<AuditedEndpoint> unbound = owing(audit).stream()
                    .filter(endpoint -> !endpoint.config.isStagingQueue() && !world.clients.containsKey(slot(endpoint)))
                    .toList();
            if (!unbound.isEmpty()) {
                unbound.forEach(endpoint -> bind(world, endpoint));
            } else if (audit.consumers.haveDeliveries()) {
                world.clients
                        .keySet()
                        .forEach(slot -> new AuditedClientSteps.Work(slot, 1_000, List.of()).apply(world));
            } else {
                new TimeSteps.Advance(5_000, true).apply(world);
            }
            world.checkWithinStep.run();
        }
        audit.erasures.awaitAll(world);
    }

    private static List<AuditedEndpoint> owing(Audit audit) {
        return audit.endpoints().stream()
                .filter(endpoint -> !endpoint.messages.isEmpty() || endpoint.replay != null)
                .toList();
    }

    private static int slot(AuditedEndpoint endpoint) {
        return (int) endpoint.config.id();
    }

    private static void bind(World world, AuditedEndpoint endpoint) {
        String name = endpoint.config.name();
        new EndpointSteps.Configure(name, OPEN).apply(world);
        world.audit.consumers.bind(
                world,
                new ConsumerSteps.Bind(slot(endpoint), name, Client.Kind.PUSHED, Selection.ALL, 10_000, 0, false),
                endpoint);
    }
}
