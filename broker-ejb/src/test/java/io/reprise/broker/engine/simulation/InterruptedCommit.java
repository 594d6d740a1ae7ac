package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.store.InMemoryVpnStore.Call;
import io.reprise.broker.engine.store.InMemoryVpnStore.Fault;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The owner crashes within a commit, before or after the database has written it. The caller must be told that the
 * outcome is unknown, and the recovered broker must have all of the commit or none.
 *
 * @param number the channel of a one-phase commit's ticket
 */
record InterruptedCommit(Phase phase, boolean written, int slot, int acks, List<Send> sends, int number)
        implements Step {
    enum Phase {
        ONE_PHASE,
        PREPARE,
        COMMIT_PREPARED,
        ROLLBACK_PREPARED
    }

    static InterruptedCommit draw(RandomChoices choices) {
        return new InterruptedCommit(
                choices.sometimes("xa", 70) ? choices.pick(Phase.values()) : Phase.ONE_PHASE,
                choices.percent(50),
                choices.slot(),
                choices.pick(0, 1, 2),
                choices.sends(choices.pick(1, 2)),
                choices.nextNumber());
    }

    @Override
    public void apply(World world) {
        world.onClient(slot, client -> {
            switch (phase) {
                case ONE_PHASE -> newTransaction(world, client).ifPresent(work -> commit(world, client, work));
                case PREPARE -> newTransaction(world, client).ifPresent(work -> prepare(world, client, work));
                case COMMIT_PREPARED, ROLLBACK_PREPARED ->
                    world.branches.keySet().stream().findFirst().ifPresent(branch -> decide(world, client, branch));
            }
        });
    }

    /** A remote consumer acknowledges nothing here: enlisting lets its next delivery begin, whose write could take the fault. */
    private Optional<Transaction> newTransaction(World world, Client client) {
        return Optional.of(new Transaction(world, sends, client.isRemote() ? List.of() : client.oldest(acks)))
                .filter(work -> work.mustBeAccepted(client.binding.request.restricted()));
    }

    /** Asks for the outcome as the adapter does, and then resends as a sender does. */
    private void commit(World world, Client client, Transaction work) {
        long commitNo = world.lastCommitNo();
        CommitTicket ticket = new CommitTicket(number, 0).next(world.ledger.nowMillis());
        interrupt(
                world,
                () -> client.binding.vpn.commit(work.unit.ticket(ticket)),
                () -> work.committedAfter(world, commitNo));

        ConsumerSteps.Bind sender = client.binding.request;
        VpnSpi vpn = world.connect(sender.node(), sender.restricted()).vpn();
        CommitOutcome outcome = vpn.commit(WorkUnit.resolving(ticket));
        Violation.check(
                written ? outcome instanceof CommitOutcome.Stored : outcome instanceof CommitOutcome.Rejected,
                "resolved outcome",
                "%s is reported as %s",
                this,
                outcome);
        if (written) {
            SendSteps.resendStored(world, vpn, sends);
        } else {
            // The consumers have reconnected, and may already have a value that the resend replaces.
            world.checkWithinStep.run();
            new SendSteps.Publish(sender.node(), sender.restricted(), sends).apply(world);
        }
    }

    private void prepare(World world, Client client, Transaction work) {
        int branch = number % SendSteps.BRANCHES;
        if (!world.branches.containsKey(branch)) {
            interrupt(world, () -> client.binding.vpn.prepare(Transaction.xid(branch), work.unit), () -> {
                work.prepared();
                world.branches.put(branch, work);
            });
        }
    }

    private void decide(World world, Client client, int branch) {
        long commitNo = world.lastCommitNo();
        VpnSpi vpn = world.connect(client.binding.request.node(), false).vpn();
        if (phase == Phase.COMMIT_PREPARED) {
            interrupt(
                    world,
                    () -> vpn.commitPrepared(Transaction.xid(branch)),
                    () -> world.branches.remove(branch).committedAfter(world, commitNo));
        } else {
            interrupt(
                    world,
                    () -> vpn.rollbackPrepared(Transaction.xid(branch)),
                    () -> world.branches.remove(branch).rolledBack());
        }
    }

    private void interrupt(World world, Supplier<CommitOutcome> call, Runnable recordEffect) {
        world.deployment.store().failNext(Call.APPEND, written ? Fault.DONE_UNKNOWN : Fault.NOT_DONE);
        CommitOutcome outcome = call.get();
        // Another node may repeat the decision of a branch at the next owner. If the first attempt was written, it
        // reports
        // the branch as unknown unless it has prepared it itself.
        boolean gone = written
                && outcome instanceof CommitOutcome.Rejected rejected
                && rejected.code() == ErrorCode.XA_UNKNOWN_BRANCH;
        boolean repeated = (gone || outcome instanceof CommitOutcome.Stored)
                && (phase == Phase.COMMIT_PREPARED || phase == Phase.ROLLBACK_PREPARED);
        Violation.check(
                repeated || outcome instanceof CommitOutcome.Unknown, "unknown outcome", "%s gave %s", this, outcome);
        if (written || repeated) {
            recordEffect.run();
        }
        new Inject(Deployment.Fault.CRASH, world.deployment.ownerNode()).apply(world);
    }
}
