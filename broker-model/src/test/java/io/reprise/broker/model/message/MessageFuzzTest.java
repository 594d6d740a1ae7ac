package io.reprise.broker.model.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.testing.Fuzzer;
import java.util.List;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;

class MessageFuzzTest {
    @Property(tries = 1, shrinking = ShrinkingMode.OFF, edgeCases = EdgeCasesMode.NONE)
    void aDecodedMessageCanBeEncodedAgain(@ForAll("samples") List<byte[]> samples) {
        Fuzzer.bytes(samples, MessageCodec::decode, MalformedWireException.class, message -> {
            byte[] encoded = MessageCodec.encode(message);
            assertThat(MessageCodec.encode(MessageCodec.decode(encoded))).isEqualTo(encoded);
        });
    }

    @Provide
    Arbitrary<List<byte[]>> samples() {
        return Messages.messages().map(MessageCodec::encode).list().ofSize(30);
    }

    @Example
    void aParsedEventIdSurvivesFormatting() {
        Fuzzer.text(
                List.of(new ReplicationGroupMsgId(0x0123_4567_89AB_CDEFL, 42).format()),
                ReplicationGroupMsgId::parse,
                id -> assertThat(ReplicationGroupMsgId.parse(id.format())).isEqualTo(id));
    }
}
