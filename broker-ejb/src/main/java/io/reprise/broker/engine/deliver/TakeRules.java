package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.RetryTurn;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.WaitReason;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a session may take a message now. A reason that an operator should see is a {@link WaitReason}, and belongs to the
 * method for its scope: the endpoint, the flow or the session. Loading a backlog and yielding a turn are brief, and have none. The change
 * that ends a reason must wake the sessions, with {@link
 * DispatchMonitor#changeAndWakeAll}. Requires the {@link DispatchMonitor}.
 */
record TakeRules(DispatchMonitor monitor) {
    boolean isActive(EngineFlow flow) {
        return whyInactive(flow) == null;
    }

    private @Nullable WaitReason whyInactive(EngineFlow flow) {
        WaitReason reason = monitor.flows().whyInactive(flow, monitor.config().settings());
        return reason == null
                        && monitor.partitions().areUsed()
                        && !monitor.partitions().hasAny(flow)
                ? WaitReason.NO_PARTITION
                : reason;
    }

    /** Returns whether a session may take a message if one is available. */
    boolean mayTake(EngineSession session) {
        return !monitor.loader().isLoading() && waitReason(session) == null && !mustYield(session);
    }

    /** Selectors, partitions and a session's own groups decide by themselves who gets a message. */
    private boolean mustYield(EngineSession session) {
        return monitor.turns().isContested()
                && !monitor.redo().isActive()
                && !monitor.partitions().areUsed()
                && session.flow().scan() == null
                && monitor.turns()
                        .mustYield(
                                session,
                                (long) monitor.messages().free().size()
                                        + monitor.messages().buffers().size(),
                                other -> other.flow().scan() == null && waitReason(other) == null)
                && monitor.messages().groups().nextFor(session) == FreeMessages.NONE;
    }

    /**
     * Returns why a session may not take a message in its turn, or null. A session waits until its failed or returned
     * message is back on the endpoint. On an exclusive endpoint it also waits for the deliveries of other flows to end,
     * and for the outcome of slots whose deliveries are gone. Later messages would otherwise overtake them.
     */
    private @Nullable WaitReason waitReason(EngineSession session) {
        WaitReason reason = session.isEnded() ? WaitReason.CLOSED : endpointWaitReason();
        if (reason == null) {
            reason = flowWaitReason(session.flow());
        }
        return reason == null ? sessionWaitReason(session) : reason;
    }

    private @Nullable WaitReason endpointWaitReason() {
        if (monitor.redo().isStopped()) {
            return WaitReason.RECOVERY;
        }
        if (monitor.restorePointGate().isClosed()) {
            return WaitReason.RESTORE_POINT;
        }
        return monitor.context().mayPresent().getAsBoolean() ? null : WaitReason.OWNERSHIP_UNCONFIRMED;
    }

    private @Nullable WaitReason flowWaitReason(EngineFlow flow) {
        WaitReason inactive = whyInactive(flow);
        if (inactive != null) {
            return inactive;
        }
        if (monitor.pauses().isPaused(flow) || awaitsRetry(flow)) {
            return WaitReason.FAILURE_BACKOFF;
        }
        return flow.hasCapacity(monitor.config().settings().maxDeliveredUnackedMsgsPerFlow())
                ? null
                : WaitReason.UNACKNOWLEDGED_LIMIT;
    }

    private @Nullable WaitReason sessionWaitReason(EngineSession session) {
        FlowOutage outage = session.flow().outage();
        if (outage != null && outage.blocks(session)) {
            return WaitReason.CONSUMER_PAUSED;
        }
        if (monitor.redo().blocks(session)) {
            return WaitReason.RECOVERY;
        }
        if (monitor.messages().soloAttempts().blocks(session)) {
            return WaitReason.SOLO_ATTEMPT;
        }
        if (monitor.messages().claims().mustReturnBefore(session)) {
            return WaitReason.MESSAGE_RETURNING;
        }
        boolean follows = monitor.config().settings().accessType() == AccessType.EXCLUSIVE
                && (monitor.messages().claims().isRunningElsewhere(session)
                        || monitor.messages().undeliverable().awaitsSlot());
        return follows ? WaitReason.PREVIOUS_CONSUMER : null;
    }

    /** Returns the reasons that apply to the endpoint, and the first that applies to each flow or else to its first session. */
    Set<WaitReason> waitReasons() {
        Set<WaitReason> reasons = EnumSet.noneOf(WaitReason.class);
        Optional.ofNullable(endpointWaitReason()).ifPresent(reasons::add);
        if (!monitor.config().settings().egressEnabled()) {
            reasons.add(WaitReason.EGRESS_DISABLED);
        }
        for (EngineFlow flow : monitor.flows().all()) {
            Optional.ofNullable(flowWaitReason(flow))
                    .or(() -> flow.sessions().stream().findFirst().map(this::sessionWaitReason))
                    .ifPresent(reasons::add);
        }
        return reasons;
    }

    /** Whether the flow waits for a delayed message in order to keep its order. */
    boolean awaitsRetry(EngineFlow flow) {
        return !monitor.messages().retries().isEmpty() && keepsOrderDuringDelays(flow);
    }

    /** Several sessions or competing consumers have no order to keep, and partitions keep only that of each key. */
    boolean keepsOrderDuringDelays(EngineFlow flow) {
        EndpointSettings settings = monitor.config().settings();
        boolean hasOneOrder = settings.accessType() == AccessType.EXCLUSIVE
                ? flow.sessions().size() == 1
                : flow.isSerialBean()
                        && !monitor.flows().compete(settings)
                        && !monitor.partitions().areUsed();
        return hasOneOrder && settings.get(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED);
    }

    /** A failing bean looks for untried messages, so its retries keep their turn until it has succeeded. */
    RetryTurn retryTurn(EngineFlow flow) {
        FlowOutage outage = flow.outage();
        if (keepsOrderDuringDelays(flow)
                || monitor.redo().beansTakeTurns()
                || (outage != null && outage.keepsPlace())) {
            return RetryTurn.BY_POSITION;
        }
        return flow.isFailing() ? RetryTurn.YIELD : flow.retryShare().turn();
    }
}
