package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.management.ConsumerPause;
import io.reprise.broker.model.spi.consumer.PausePolicy;
import java.util.Optional;

/** Pauses and resumes the failing beans of one endpoint. Its methods require the {@link DispatchMonitor}, unless they say otherwise. */
public interface BeanOutages {
    /** Gives a flow its {@link FlowOutage}, unless it has one or is closed. Takes the monitor. */
    void enable(EngineFlow flow, PausePolicy policy, Runnable onChange);

    void unbound(EngineFlow flow);

    void messageArrived();

    /** Must be called before the message's claim ends. */
    void removed(long msgId, boolean acknowledged);

    /** Called when a replay replaces the backlog. */
    void forgetMessages();

    void redoStarted();

    /** Wakes the flows whose probe is due. Takes the monitor. */
    void offerProbes();

    /** Does not need the monitor. */
    boolean hasPaused();

    Optional<ConsumerPause> longest();

    /** Returns a message that keeps failing while others succeed. Its delivery count need not show that. */
    Optional<ConsumerTrouble.Suspect> suspect();
}
