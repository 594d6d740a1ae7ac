package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.Outcome;
import java.util.List;
import java.util.Set;

/** Sends and transactions. */
final class SendSteps {
    static final int BRANCHES = 2;

    private SendSteps() {}

    record Publish(int node, boolean restricted, List<Send> sends) implements Step {
        static Publish draw(RandomChoices choices) {
            return new Publish(choices.node(), choices.restricted(), choices.sends(choices.pick(1, 1, 1, 2, 5)));
        }

        @Override
        public void apply(World world) {
            Transaction transaction = new Transaction(world, sends, List.of());
            CommitOutcome outcome = world.connect(node, restricted).vpn().commit(transaction.unit);
            if (transaction.isStored(outcome, restricted)) {
                transaction.committed(outcome.orThrow());
            }
        }
    }

    /**
     * Sends a non-persistent message. The broker may answer before it stores the message, and then gives no id.
     *
     * @param refused whether the database refuses the commit, so that the message must be counted as lost
     */
    record PublishNonPersistent(int node, boolean restricted, Send send, boolean refused) implements Step {
        static PublishNonPersistent draw(RandomChoices choices) {
            return new PublishNonPersistent(
                    choices.node(),
                    choices.restricted(),
                    Send.draw(choices).nonPersistent(),
                    choices.sometimes("faults", 30));
        }

        @Override
        public void apply(World world) {
            long commitNo = world.lastCommitNo();
            long lostBefore = world.monitor().statistics().lostMsgs();
            Transaction transaction = new Transaction(world, List.of(send), List.of());
            boolean fails = refused && transaction.mustBeAccepted(restricted);
            if (fails) {
                world.deployment.store().refuseNextAppend("refused by the simulation");
            }
            CommitOutcome outcome = world.connect(node, restricted)
                    .vpn()
                    .commit(WorkUnit.sending(transaction.unit.publishes().get(0)));
            world.awaitEngine();

            boolean admitted = outcome instanceof CommitOutcome.Admitted;
            long lost = world.monitor().statistics().lostMsgs() - lostBefore;
            Violation.check(lost == (fails && admitted ? 1 : 0), "lost messages", "%d counted after %s", lost, outcome);
            if (!fails && transaction.isStored(admitted ? outcome.orThrow() : outcome, restricted)) {
                transaction.committedAfter(world, commitNo);
            }
        }
    }

    /** Sends a message twice under one sequence, the second time after any number of other steps. */
    record Resend(int node, Send send) implements Step {
        private static final int FIRST_NUMBER = 1_000;

        static Resend draw(RandomChoices choices) {
            return new Resend(choices.node(), Send.plain(FIRST_NUMBER + choices.below(3)));
        }

        @Override
        public void apply(World world) {
            if (world.ledger.confirmed.stream().noneMatch(sent -> sent.send().equals(send))) {
                new Publish(node, false, List.of(send)).apply(world);
                return;
            }
            resendStored(world, world.connect(node, false).vpn(), List.of(send));
        }
    }

    /** Sends stored messages again. The broker must confirm them without storing them. */
    static void resendStored(World world, VpnSpi vpn, List<Send> sends) {
        sends.forEach(send -> world.ledger.resent.add(send.number()));
        CommitOutcome outcome = vpn.commit(new Transaction(world, sends, List.of()).unit);
        Violation.check(
                outcome instanceof CommitOutcome.Stored stored && stored.messages() == 0,
                "duplicate detection",
                "resending %s gave %s",
                sends,
                outcome);
    }

    /** Acknowledges a consumer's oldest deliveries and sends messages, in one phase. */
    record Commit(int slot, int acks, List<Send> sends) implements Step {
        static Commit draw(RandomChoices choices) {
            return new Commit(choices.slot(), choices.pick(1, 2, 9), choices.sends(choices.below(2)));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                List<OpenDelivery> held = client.oldest(acks);
                Transaction transaction = new Transaction(world, sends, held);
                CommitOutcome outcome = client.binding.vpn.commit(transaction.unit);
                if (transaction.isStored(outcome, client.binding.request.restricted())) {
                    transaction.committed(outcome.orThrow());
                } else {
                    ConsumerSteps.settle(client, held, Outcome.FAIL);
                }
            });
        }
    }

    /** A commit that the database refuses. None of it takes effect, and the consumer keeps its deliveries. */
    record RefusedCommit(int slot) implements Step {
        static RefusedCommit draw(RandomChoices choices) {
            return new RefusedCommit(choices.slot());
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                // These would be rejected before they reach the database, or change state when they are enlisted.
                if (world.ledger.mayPublish && !client.isRemote()) {
                    world.deployment.store().refuseNextAppend("refused by the simulation");
                    commitExpectingRejection(
                            world, client, client.oldest(2), Set.of(ErrorCode.NOT_STORED), "refused commit");
                }
            });
        }
    }

    /**
     * Commits acknowledgements together with a send, if that is allowed, and expects a rejection. {@link Conservation} detects any part that
     * is stored.
     */
    static void commitExpectingRejection(
            World world, Client client, List<OpenDelivery> held, Set<ErrorCode> codes, String rule) {
        List<Send> sends = world.ledger.mayPublish ? List.of(Send.plain(0)) : List.of();
        CommitOutcome outcome = client.binding.vpn.commit(new Transaction(world, sends, held).unit);
        Violation.check(
                outcome instanceof CommitOutcome.Rejected rejected && codes.contains(rejected.code()),
                rule,
                "%s got %s",
                client,
                outcome);
    }

    /** Like {@link Commit}, as the first phase of an XA transaction. Remote consumers have no XA. */
    record Prepare(int branch, int slot, int acks, List<Send> sends) implements Step {
        static Prepare draw(RandomChoices choices) {
            return new Prepare(
                    choices.below(BRANCHES), choices.slot(), choices.pick(0, 1, 1, 2), choices.sends(choices.below(3)));
        }

        @Override
        public void apply(World world) {
            world.onClient(slot, client -> {
                if (!client.isRemote() && !world.branches.containsKey(branch)) {
                    prepare(world, client, client.oldest(acks));
                }
            });
        }

        private void prepare(World world, Client client, List<OpenDelivery> held) {
            Transaction transaction = new Transaction(world, sends, held);
            if (transaction.unit.isEmpty()) {
                return;
            }
            CommitOutcome outcome = client.binding.vpn.prepare(Transaction.xid(branch), transaction.unit);
            if (transaction.isStored(outcome, client.binding.request.restricted())) {
                transaction.prepared();
                world.branches.put(branch, transaction);
            } else {
                ConsumerSteps.settle(client, held, Outcome.FAIL);
            }
        }
    }

    record Decide(int branch, int node, boolean commit) implements Step {
        static Decide draw(RandomChoices choices) {
            return new Decide(choices.below(BRANCHES), choices.node(), choices.percent(50));
        }

        @Override
        public void apply(World world) {
            Transaction transaction = world.branches.remove(branch);
            if (transaction == null) {
                return;
            }
            VpnSpi vpn = world.connect(node, false).vpn();
            if (commit) {
                transaction.committed(
                        vpn.commitPrepared(Transaction.xid(branch)).orThrow());
            } else {
                vpn.rollbackPrepared(Transaction.xid(branch)).orThrow();
                transaction.rolledBack();
            }
        }
    }
}
