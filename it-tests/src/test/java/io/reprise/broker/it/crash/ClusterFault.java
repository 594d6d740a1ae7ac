package io.reprise.broker.it.crash;

import io.reprise.broker.it.database.GaleraMember;
import io.reprise.broker.it.server.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** One fault of the cluster campaign. */
record ClusterFault(Kind kind, Target target) {

    enum Kind {
        KILL,
        FREEZE,
        /** Separates a node from everything, or a member from the other members. */
        CUT_OFF,
        CUT_FROM_DATABASE,
        CUT_FROM_PEER,
        /** Replaces a node's EAR, or restarts a member cleanly. */
        REDEPLOY
    }

    enum Target {
        OWNER,
        OTHER_NODE,
        /** The Galera member that new connections go to. */
        FIRST_MEMBER,
        /** The member that connections move to when the first fails. */
        SECOND_MEMBER
    }

    /** How often each kind of fault hits each {@link Target} in 50 faults. */
    private static final Map<Kind, List<Integer>> MIX = Map.of(
            Kind.KILL, List.of(5, 2, 2, 1),
            Kind.FREEZE, List.of(6, 4, 2, 2),
            Kind.CUT_OFF, List.of(5, 3, 2, 1),
            Kind.CUT_FROM_DATABASE, List.of(3, 2, 0, 0),
            Kind.CUT_FROM_PEER, List.of(0, 3, 0, 0),
            Kind.REDEPLOY, List.of(3, 2, 1, 1));

    /** No fault occurs twice unless each occurs once, so that a short campaign also fills the table of pauses. */
    static List<ClusterFault> schedule(int count, Random random) {
        List<ClusterFault> faults = new ArrayList<>();
        while (faults.size() < count) {
            for (Kind kind : Kind.values()) {
                Iterator<Integer> times = Objects.requireNonNull(MIX.get(kind)).iterator();
                for (Target target : Target.values()) {
                    faults.addAll(Collections.nCopies(times.next(), new ClusterFault(kind, target)));
                }
            }
        }
        Collections.shuffle(faults, random);
        List<ClusterFault> distinct = faults.stream().distinct().toList();
        distinct.forEach(faults::remove);
        faults.addAll(0, distinct);
        return faults.subList(0, count);
    }

    /** Parses a name such as {@code KILL:OWNER}. */
    static ClusterFault parse(String name) {
        String[] parts = name.split(":", 2);
        return new ClusterFault(Kind.valueOf(parts[0]), Target.valueOf(parts[1]));
    }

    /**
     * Injects the fault, keeps it until the rest of the cluster serves again, and repairs it.
     *
     * @param minDuration the shortest time for which a freeze or cut-off lasts
     * @return the longest pause on the nodes that the fault did not hit, including during the repair
     */
    Duration run(ClusterStack stack, ClusterLoad load, Duration minDuration) throws IOException {
        ClusterNode victim = target == Target.OWNER ? stack.owner() : stack.other(stack.owner());
        boolean hitsNode = target == Target.OWNER || target == Target.OTHER_NODE;
        List<ClusterNode> survivors = hitsNode ? List.of(stack.other(victim)) : stack.nodes();
        load.takeLongestPause(stack.nodes());
        long endNanos = System.nanoTime() + (kind == Kind.KILL || kind == Kind.REDEPLOY ? 0 : minDuration.toNanos());

        Runnable repair = hitsNode
                ? inject(victim, load)
                : inject(stack.galera().members().get(target == Target.FIRST_MEMBER ? 0 : 1));
        do {
            load.awaitService(survivors);
        } while (System.nanoTime() - endNanos < 0);
        stack.releaseTransaction();
        repair.run();
        load.awaitService(stack.nodes());
        return load.takeLongestPause(survivors);
    }

    private Runnable inject(ClusterNode node, ClusterLoad load) {
        return switch (kind) {
            case KILL -> {
                node.server().kill();
                yield () -> {
                    node.restart();
                    load.start(node);
                };
            }
            case FREEZE -> {
                node.server().pause();
                yield node.server()::resume;
            }
            case CUT_OFF, CUT_FROM_DATABASE, CUT_FROM_PEER -> {
                if (kind != Kind.CUT_FROM_DATABASE) {
                    node.cutOffFromPeers();
                }
                if (kind != Kind.CUT_FROM_PEER) {
                    node.cutOffFromDatabase();
                }
                yield node::reconnect;
            }
            case REDEPLOY -> {
                // The publishers are endless HTTP requests, which would outlive their application.
                load.stop(node);
                node.redeploy();
                yield () -> load.start(node);
            }
        };
    }

    private Runnable inject(GaleraMember member) {
        switch (kind) {
            case KILL -> member.kill();
            case FREEZE -> member.freeze();
            case CUT_OFF, CUT_FROM_DATABASE, CUT_FROM_PEER -> member.cutOff();
            case REDEPLOY -> member.stop();
        }
        return member::rejoin;
    }

    @Override
    public String toString() {
        return kind + ":" + target;
    }
}
