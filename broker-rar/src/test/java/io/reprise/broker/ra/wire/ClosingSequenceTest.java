package io.reprise.broker.ra.wire;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.reprise.broker.model.spi.wire.CloseReason;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClosingSequenceTest implements WireHandler {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long nowNanos;
    private boolean owesAnswers = true;

    @BeforeEach
    void answerWhileStopping() {
        channel.freezeTime();
        ClosingSequence closing = new ClosingSequence(channel, () -> nowNanos);
        closing.begin(this, CloseReason.SHUTDOWN, "stopping");

        owesAnswers = false;
        closing.answered();
    }

    @Test
    void aPauseDuringTheLastWritesDoesNotShortenTheClientsTimeToRead() {
        passMillis(249);
        assertThat(channel.isOpen()).isTrue();
        passMillis(1);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aRedirectWaitsUntilTheClientHasHadTimeToRead() {
        passMillis(249);
        assertThat(channel.outboundMessages()).isEmpty();
        passMillis(1);
        assertThat(channel.outboundMessages()).startsWith("redirect");
    }

    @Override
    public void writeAfterReadGrace(CloseReason reason) {
        channel.writeAndFlush("redirect");
    }

    @Override
    public void writeClosingPacket(CloseReason reason, String detail) {
        passMillis(700);
    }

    @Override
    public boolean owesAnswers() {
        return owesAnswers;
    }

    private void passMillis(long millis) {
        nowNanos += MILLISECONDS.toNanos(millis);
        channel.advanceTimeBy(millis, MILLISECONDS);
        channel.runPendingTasks();
    }
}
