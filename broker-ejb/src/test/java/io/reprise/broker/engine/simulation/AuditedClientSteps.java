package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.store.InMemorySlots;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.Outcome;
import io.reprise.broker.model.vpn.Broker;
import java.util.ArrayList;
import java.util.List;

/** What clients do in an audited trace. The configuration may make the broker refuse any of it, except the decision of a transaction. */
final class AuditedClientSteps {
    private AuditedClientSteps() {}

    /** Binds a consumer, in place of the slot's previous one. */
    record Consume(ConsumerSteps.Bind request) implements Step {
        static Consume draw(RandomChoices choices) {
            return new Consume(new ConsumerSteps.Bind(
                    choices.slot(),
                    choices.anyEndpoint(),
                    choices.pick(Client.Kind.POLLING, Client.Kind.PUSHED, Client.Kind.REMOTE),
                    choices.sometimes("selectors", 40) ? choices.pick(Selection.values()) : Selection.ALL,
                    choices.pick(0, 1, 3, 20),
                    choices.node(),
                    choices.restricted()));
        }

        @Override
        public void apply(World world) {
            new Close(request.slot()).apply(world);
            world.audit
                    .endpoint(request.endpoint())
                    .ifPresent(endpoint ->
                            Refusals.OF_CLIENTS.attempt(() -> world.audit.consumers.bind(world, request, endpoint)));
        }
    }

    record Close(int slot) implements Step {
        @Override
        public void apply(World world) {
            world.onClient(slot, client -> world.audit.consumers.close(world, client));
        }
    }

    /** Ends a consumer's oldest delivery without acknowledging it. */
    record Return(int slot, Outcome outcome) implements Step {
        static Return draw(RandomChoices choices) {
            return new Return(
                    choices.slot(), choices.pick(Outcome.FAIL, Outcome.FAIL, Outcome.RELEASE, Outcome.REJECT));
        }

        /** Takes a new consumer into its first pause after failures, and then up to or past the end of that. */
        static Step drawUntilPaused(RandomChoices choices) {
            int slot = choices.slot();
            Client.Kind kind = choices.pick(Client.Kind.PUSHED, Client.Kind.REMOTE);
            List<Step> steps = new ArrayList<>(List.of(new Consume(
                    new ConsumerSteps.Bind(slot, choices.endpoint(), kind, Selection.ALL, 1, choices.node(), false))));
            for (int i = 0; i < FailRepeatedly.FIRST_PAUSED_ATTEMPT; i++) {
                steps.add(new Return(slot, Outcome.FAIL));
                steps.add(new ConsumerSteps.Credit(slot, 1));
            }
            steps.add(new TimeSteps.Advance(choices.pick(9, 10, 10), false));
            return new Step.Series(steps);
        }

        @Override
        public void apply(World world) {
            world.onClient(
                    slot,
                    client -> world.audit.consumers.take(client, 1).forEach(open -> {
                        if (outcome == Outcome.REJECT) {
                            open.message().requested.add(RemovalCause.REJECTED);
                        } else if (outcome == Outcome.FAIL) {
                            open.failed();
                        }
                        client.settle(open.delivery(), outcome).await().orThrow();
                    }));
        }
    }

    /** Sends messages, and acknowledges the oldest deliveries of the slot's consumer if there is one. */
    record Work(int slot, int acks, List<Send> sends) implements Step {
        static Work draw(RandomChoices choices) {
            return new Work(choices.slot(), choices.pick(0, 1, 2, 9), choices.sends(choices.below(3)));
        }

        static Work publishing(List<Send> sends) {
            return new Work(-1, 0, sends);
        }

        @Override
        public void apply(World world) {
            AuditedWork work = begin(world);
            work.attempt(
                    () -> work.committed(connection(world).commit(work.unit).orThrow()));
        }

        private AuditedWork begin(World world) {
            return new AuditedWork(world, sends, world.audit.consumers.take(world.clients.get(slot), acks));
        }

        private VpnSpi connection(World world) {
            return world.clients.containsKey(slot)
                    ? world.clients.get(slot).binding.vpn
                    : world.connect(0, false).vpn();
        }
    }

    record Prepare(int branch, Work content) implements Step {
        @Override
        public void apply(World world) {
            if (!world.audit.branches.containsKey(branch)) {
                AuditedWork work = content.begin(world);
                work.attempt(() -> {
                    content.connection(world)
                            .prepare(Transaction.xid(branch), work.unit)
                            .orThrow();
                    world.audit.branches.put(branch, work);
                });
            }
        }
    }

    record Decide(int branch, boolean commit) implements Step {
        @Override
        public void apply(World world) {
            AuditedWork work = world.audit.branches.remove(branch);
            if (work != null && commit) {
                work.decided(world.connect(0, false).vpn().commitPrepared(Transaction.xid(branch)));
            } else if (work != null) {
                work.failed();
                world.connect(0, false)
                        .vpn()
                        .rollbackPrepared(Transaction.xid(branch))
                        .orThrow();
            }
        }
    }

    /** Commits through a slot, while the configuration changes between the slot's write and its commit. */
    record ThroughSlot(Work content, Step change) implements Step {
        @Override
        public void apply(World world) {
            Client client = world.clients.get(content.slot);
            if (client != null && client.isRemote()) {
                return;
            }
            int node = client == null ? 0 : client.binding.request.node();
            AuditedWork work = content.begin(world);
            work.attempt(() -> {
                InMemorySlots table = world.deployment.store().slotTable();
                SlotLease lease =
                        world.deployment.broker(node).vpn(Broker.DEFAULT_VPN).leaseSlot(work.unit);
                Violation.check(table.write(lease), "fence", "%s could not write its slot", this);
                change.apply(world);
                table.commit(lease);
                work.decided(SlotCommit.complete(world, node, lease));
            });
        }
    }

    /** Injects a fault, which must leave the configuration as it is. All consumers bind again afterwards. */
    record Fault(Deployment.Fault fault, int node) implements Step {
        @Override
        public void apply(World world) {
            after(world, () -> {});
        }

        /** @param interrupted work that may leave the VPN out of service until the fault has been repaired */
        void after(World world, Runnable interrupted) {
            List<Consume> consumers = world.clients.values().stream()
                    .map(client -> new Consume(client.binding.request))
                    .toList();
            Definitions before = ObjectLifeSteps.export(world);
            interrupted.run();
            if (fault == Deployment.Fault.HANDOVER) {
                closeAll(world);
            }
            world.deployment.inject(fault, node);
            world.threads.runRetries();
            closeAll(world);
            Violation.check(before.equals(ObjectLifeSteps.export(world)), "settings", "%s changed them", this);
            world.audit.pauses.forgetEnded(world);
            consumers.forEach(consumer -> consumer.apply(world));
        }
    }

    static void closeAll(World world) {
        world.clients.values().forEach(Client::revokeCredit);
        List.copyOf(world.clients.values()).forEach(client -> world.audit.consumers.close(world, client));
        world.awaitEngine();
    }
}
