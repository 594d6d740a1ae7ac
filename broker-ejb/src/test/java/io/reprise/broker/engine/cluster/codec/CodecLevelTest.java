package io.reprise.broker.engine.cluster.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.forwarding.SinceLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each type here has a twin without its new members, which stands for the previous release. */
class CodecLevelTest {

    enum OldReason {
        KNOWN
    }

    enum Reason {
        KNOWN,
        @SinceLevel(value = 7, fallback = "KNOWN")
        REFINED,
        @SinceLevel(7)
        ADDED
    }

    record OldRequest(OldReason reason, Map<OldReason, Long> counts) {}

    record Request(
            Reason reason,
            Map<Reason, Long> counts,
            @SinceLevel(7) String target,
            @SinceLevel(value = 7, optional = true) long hint) {}

    sealed interface Call {
        @SinceLevel(7)
        record Added() implements Call {}
    }

    private static final ValueCodec<List<OldRequest>> OLD =
            ValueCodec.of(OldRequest.class).list();
    private static final ValueCodec<List<Request>> NEW =
            ValueCodec.of(Request.class).list().at(FormatLevel.SIX);

    @Test
    void theOldLevelHasExactlyTheOldBytes() {
        byte[] old = OLD.encode(List.of(new OldRequest(OldReason.KNOWN, Map.of(OldReason.KNOWN, 1L))));

        assertThat(NEW.encode(List.of(new Request(Reason.REFINED, Map.of(Reason.KNOWN, 1L, Reason.ADDED, 2L), "", 7))))
                .isEqualTo(old);
        assertThat(NEW.decode(old)).containsExactly(new Request(Reason.KNOWN, Map.of(Reason.KNOWN, 1L), "", 0));
    }

    @Test
    void aValueThatTheOldLevelCannotExpressIsRefused() {
        assertThatThrownBy(() -> NEW.encode(List.of(new Request(Reason.KNOWN, Map.of(), "other", 0))))
                .hasMessageContainingAll("'target' of a Request", "reprise upgrade finalize");
        assertThatThrownBy(() -> NEW.encode(List.of(new Request(Reason.ADDED, Map.of(), "", 0))))
                .hasMessageContaining("Reason ADDED needs format level 7");
        assertThatThrownBy(() -> ValueCodec.of(Call.class).at(FormatLevel.SIX).encode(new Call.Added()))
                .hasMessageContaining("Added needs format level 7");
    }

    @Test
    void aNodeThatStillWritesTheOldLevelReadsTheNewOne() {
        List<Request> requests = List.of(new Request(Reason.REFINED, Map.of(Reason.ADDED, 2L), "other", 7));

        assertThat(NEW.decode(NEW.at(FormatLevel.LATEST).encode(requests))).isEqualTo(requests);
    }
}
