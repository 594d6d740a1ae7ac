package io.reprise.broker.engine.cluster.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.AttributeChange;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ValueCodecTest {
    private record Sample(
            Set<TopicFilter> filters,
            Map<ErrorCode, Long> counts,
            Optional<Instant> time,
            OptionalLong id,
            Xid xid,
            Duration age) {}

    static Stream<Object> values() {
        return Stream.of(
                "é😀 and an unpaired \ud800",
                -1,
                new Caller("default", null),
                new Caller("default", new ClientIdentity("ann", "127.0.0.1", true)),
                new ReplayRequest(new ReplayStart.FromTime(Instant.ofEpochSecond(-5, 7)), new ReplayEnd.WholeLog(), 3),
                new AttributeChange("owner", 5L, "ann"),
                EndpointSettings.standard(EndpointKind.QUEUE).with(Map.of("prefetch", 7)),
                EndpointSettings.temporary(EndpointKind.TOPIC_ENDPOINT, true, "a = 1"),
                VpnSettings.DEFAULTS,
                ObjectKind.REST_CONSUMER
                        .attributes()
                        .defaults()
                        .with(Map.of("authenticationHttpBasicPassword", "secret")),
                new Sample(
                        Set.of(TopicFilter.of("!a"), TopicFilter.ofDirectSubscriber("!a")),
                        Map.of(ErrorCode.NOT_FOUND, Long.MIN_VALUE),
                        Optional.empty(),
                        OptionalLong.of(4),
                        BranchId.parse("-1:0a:01"),
                        Duration.ofNanos(-1)));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("values")
    void decodesAnEqualValueAndRefusesEveryTruncation(Object value) {
        ValueCodec<Object> codec = ValueCodec.ofType(value.getClass());
        byte[] bytes = codec.encode(value);

        assertThat(codec.decode(bytes)).isEqualTo(value);
        for (int length = 0; length < bytes.length; length++) {
            byte[] truncated = Arrays.copyOf(bytes, length);
            assertThatThrownBy(() -> codec.decode(truncated)).isInstanceOf(MalformedWireException.class);
        }
    }

    @Test
    void keepsThePublishersUsername() {
        PublisherStamp stamp = new PublisherStamp("p", 1, "ann");
        ValueCodec<Message> codec = ValueCodec.of(Message.class);

        assertThat(codec.decode(codec.encode(
                                Message.to(TopicName.of("a")).publisher(stamp).build()))
                        .publisher())
                .isEqualTo(stamp);
    }

    @Test
    void keepsAnErrorsCodeAndText() {
        ValueCodec<BrokerException> codec = ValueCodec.of(BrokerException.class);

        BrokerException copy = codec.decode(codec.encode(new BrokerException(ErrorCode.NOT_FOUND, "No queue")));

        assertThat(copy).hasMessage("No queue");
        assertThat(copy.code()).isEqualTo(ErrorCode.NOT_FOUND);
    }

    @Test
    void refusesASubtypeThatTheSealedTypeDoesNotPermit() {
        byte[] bytes = new WireWriter(16).writeString("java.lang.String").toByteArray();

        assertThatThrownBy(() -> ValueCodec.of(ReplayEnd.class).decode(bytes))
                .hasMessage("Unknown ReplayEnd 'java.lang.String'");
    }

    @Test
    void refusesATypeThatIsNotAValue() {
        assertThatThrownBy(() -> ValueCodec.of(Runnable.class))
                .hasMessage("Cannot encode values of type java.lang.Runnable");
    }
}
