package io.reprise.broker.engine.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A connection on another node ends after the owner has taken a message for it, and before it has sent it there. */
class UnforwardedDeliveryTest {
    @ParameterizedTest
    @EnumSource(names = {"LOST", "ABORTED"})
    void onlyTheForwardedMessageIsDoubted(ConnectionEnd how) {
        try (TestVpn broker = TestVpn.start()) {
            broker.createQueue("q", "t");
            broker.publish("t", "forwarded").orThrow();
            broker.publish("t", "only taken").orThrow();
            Set<Long> forwarded = new HashSet<>();
            EngineConnection connection = new EngineConnection(forwarded::contains);
            ConsumerFlow flow = broker.bind("q");
            ConsumerSession link = connection.openSession(flow);
            forwarded.add(Objects.requireNonNull(link.take(TestVpn.NOW)).token());
            assertThat(link.take(TestVpn.NOW)).isNotNull();

            connection.end(how);
            flow.close();

            ConsumerSession successor = broker.consume("q");
            assertThat(TestVpn.next(successor))
                    .returns("forwarded", TestVpn::text)
                    .returns(true, Delivery::doubted);
            assertThat(TestVpn.next(successor))
                    .returns("only taken", TestVpn::text)
                    .returns(false, Delivery::doubted);
        }
    }
}
