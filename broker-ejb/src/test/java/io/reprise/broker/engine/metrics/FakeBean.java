package io.reprise.broker.engine.metrics;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.management.ActivationView;
import io.reprise.broker.model.spi.management.ManagedActivation;
import io.reprise.broker.model.spi.management.MessageTimes;
import io.reprise.broker.model.spi.management.TimedActivation;
import io.reprise.broker.model.vpn.Broker;
import java.util.List;

/** An activation as a scrape sees it. The adapter, which has the real one, is in a later module. */
record FakeBean(Bean bean, MessageTimes messageTimes) implements TimedActivation, ManagedActivation {
    static FakeBean idle(String className) {
        return new FakeBean(new Bean(Broker.DEFAULT_VPN, className, EndpointKind.QUEUE, "q"), new MessageTimes());
    }

    @Override
    public ActivationView view(String registeredName) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void pause() {}

    @Override
    public void resume() {}

    @Override
    public void reconnect() {}

    @Override
    public List<Call> calls() {
        return List.of();
    }
}
