/**
 * Dispatches messages to flows and sessions, and tracks the deliveries in flight. It owns the state of each message on an endpoint. None of
 * that is stored. One {@code DispatchMonitor} for each endpoint guards it, and is never held during I/O.
 *
 * <p>A message passes these classes:
 *
 * <ol>
 *   <li>On the commit thread, {@code VpnDispatch} gets an applied entry, and {@code CommittedFeed} adds its messages to the {@code
 *       MessageStateTable}.
 *   <li>On a consumer's thread, an {@code EngineSession} asks the {@code SessionDispatcher} for a message. {@code TakeRules} says whether it
 *       may have one, {@code MessageChooser} picks it, and {@code ClaimReader} makes the {@code EngineDelivery}.
 *   <li>The consumer settles the delivery. {@code FailureJudge} decides what a failure costs. The outcome is stored, and comes back through
 *       {@code CommittedFeed}, which removes the message or offers it again.
 * </ol>
 *
 * <p>The packages {@code outage}, {@code redo} and {@code remote} build on this one, which knows them only as its {@code DispatchParts}. The
 * other subpackages hold its data structures, and do not depend on it.
 *
 * <p>{@code RemoteReturns}, {@code RemoteDeliveryHistory} and {@code SoloAttempts} stay here, although they serve remote clients and crashes.
 * Their state is part of each message's state, and changes in the same steps.
 */
@NullMarked
package io.reprise.broker.engine.deliver;

import org.jspecify.annotations.NullMarked;
