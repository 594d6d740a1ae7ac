package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.OperationState;
import io.reprise.broker.engine.deliver.EngineDelivery.Settlement;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.management.ActivationState;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Checks the transition table of each state machine, and that docs/reference/state-machine.md matches the tables. */
class StateMachineTest {
    @Test
    void terminalStatesHaveNoOutgoingTransitions() {
        assertThat(OperationState.SETTLED.next()).isEmpty();
        assertThat(Settlement.SETTLED.next()).isEmpty();
        assertThat(DeliveryState.ACKNOWLEDGED.next()).isEmpty();
        assertThat(DeliveryState.REMOVED.next()).isEmpty();
        assertThat(VpnStatus.STOPPED.allowedSuccessors()).isEmpty();
        assertThat(ActivationState.STOPPED.next()).isEmpty();
        for (VpnStatus status : VpnStatus.values()) {
            assertThat(status == VpnStatus.STOPPED || status.allowedSuccessors().contains(VpnStatus.STOPPED))
                    .isTrue();
        }
    }

    @Test
    void onlyDeliveriesPassedToTheApplicationOrSentToAClientCanFail() {
        for (DeliveryState deliveryState : DeliveryState.values()) {
            assertThat(deliveryState.next().contains(DeliveryState.FAILED))
                    .isEqualTo(deliveryState == DeliveryState.PRESENTED || deliveryState == DeliveryState.SENT);
            assertThat(deliveryState.next().contains(DeliveryState.PRESENTED))
                    .isEqualTo(deliveryState == DeliveryState.CLAIMED);
        }
    }

    @Test
    void documentMatchesTheTransitionTables() {
        CheckedInDocument.named("reference/state-machine.md")
                .assertContentEquals("""
                        # State machines

                        Generated from the transition tables in the code; do not edit.

                        ## An operation on its way to the log: `OperationState`

                        The caller queues an operation, and the committer takes and settles it. A timeout can withdraw
                        it only while it is `QUEUED` ([L5](../design/LOG.md)).

                        """
                        + diagram(OperationState.values(), OperationState::next)
                        + """

                        ## A message on an endpoint: `DeliveryState`

                        Only a `PRESENTED` message can become `FAILED` and [use up an attempt](../redelivery.md).
                        `EndpointDispatch` checks these transitions when assertions are enabled, as they are in tests.

                        """
                        + diagram(DeliveryState.values(), DeliveryState::next)
                        + """

                        ## A delivery: `EngineDelivery.Settlement`

                        The first transition out of `PRESENTED` decides the settlement. A failure during a pending
                        commit waits for it: the failure is ignored if the commit succeeds, and counted if it is
                        rejected.

                        """
                        + diagram(Settlement.values(), Settlement::next)
                        + """

                        ## The replay of an endpoint: `ReplayState`

                        Each transition is stored in the log, so a [replay](../replay.md) resumes after a restart. Live
                        messages are postponed during `INITIALIZING` and `ACTIVE`, and follow the replayed ones from
                        `PENDING_COMPLETE` on.

                        """
                        + diagram(ReplayState.values(), ReplayState::next)
                        + """

                        ## A VPN on this server: `VpnStatus`

                        `RECOVERING` means that the VPN is reloading because its memory may differ from the database.
                        `FENCED` means that another broker owns it and this one stands by.

                        """
                        + diagram(VpnStatus.values(), VpnStatus::allowedSuccessors)
                        + """

                        ## An activation of a message-driven bean: `ActivationState`

                        An activation is `PAUSED` after failures, until a probe succeeds, or by an administrator. An
                        administrator's pause takes precedence. It has `GIVEN_UP` when it stops retrying, for example
                        after `setupAttempts` or a rejected replay. The `resume` action ends both states, but a bean with
                        invalid settings must be redeployed. In `STANDBY` it is bound but receives nothing, usually because
                        another consumer is active on an exclusive endpoint.

                        """
                        + diagram(ActivationState.values(), ActivationState::next));
    }

    private static <S extends Enum<S>> String diagram(S[] states, Function<S, Set<S>> next) {
        StringBuilder text = new StringBuilder("```mermaid\nstateDiagram-v2\n    [*] --> " + states[0] + "\n");
        for (S state : states) {
            next.apply(state)
                    .forEach(to -> text.append("    ")
                            .append(state)
                            .append(" --> ")
                            .append(to)
                            .append('\n'));
            if (next.apply(state).isEmpty()) {
                text.append("    ").append(state).append(" --> [*]\n");
            }
        }
        return text.append("```\n").toString();
    }
}
