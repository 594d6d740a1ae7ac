package io.reprise.broker.web.management.client;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.management.ActivationState;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.ManagedActivation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** A bean whose one running delivery is on the thread that created it. */
public final class StubActivation implements ManagedActivation {
    private final String vpn;
    private final Thread thread = Thread.currentThread();
    private ActivationState state = ActivationState.RUNNING;

    public StubActivation(String vpn) {
        this.vpn = vpn;
    }

    @Override
    public ActivationView view(String name) {
        String reason = state == ActivationState.PAUSED ? "by an administrator" : "";
        return new ActivationView(
                name, vpn, EndpointKind.QUEUE, "q", 15, 14, state, reason, Instant.ofEpochSecond(77), 8, 9);
    }

    @Override
    public List<Call> calls() {
        return List.of(new Call(7, Duration.ofSeconds(90), thread));
    }

    @Override
    public void pause() {
        state = ActivationState.PAUSED;
    }

    @Override
    public void reconnect() {
        resume();
    }

    @Override
    public void resume() {
        state = ActivationState.RUNNING;
    }
}
