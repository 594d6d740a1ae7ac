package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.qpid.protonj2.engine.Sender;
import org.apache.qpid.protonj2.types.messaging.Source;
import org.jspecify.annotations.Nullable;

/** Sends presettled copies of a queue's messages without consuming them. */
final class BrowserLink extends OutgoingLink {
    /** A browse has no signal for new messages, so a browser with credit left looks again at this interval. */
    private static final long POLL_MILLIS = 250;

    private final Source source;
    private final Runnable fetchLater = () -> wire.execute(this::fetch);
    private @Nullable Browse browse;
    private int wanted;
    private boolean drainWanted;
    private boolean fetching;
    private @Nullable Future<?> poll;

    /** Ends the link once the messages before it have been sent. Used by one worker at a time. */
    private @Nullable BrokerException unreadable;

    private record Batch(List<Encoded> messages, boolean atEnd) {}

    BrowserLink(AmqpConnection connection, Sender proton) {
        super(connection, proton);
        source = Termini.inEffect(proton.getRemoteSource()).setDistributionMode(Termini.COPY);
    }

    @Override
    void bind() {
        browse = connection.nodes().browse(source);
    }

    @Override
    void open() {
        open(source, true);
    }

    @Override
    void request(int messages) {
        wanted += messages;
        fetch();
    }

    @Override
    int revoke() {
        int revoked = wanted;
        wanted = 0;
        return revoked;
    }

    @Override
    void drain() {
        drainWanted = true;
        fetch();
    }

    private void fetch() {
        if (fetching || !isActive() || !wire.outbound().hasRoom(fetchLater)) {
            return;
        }
        if (poll != null) {
            poll.cancel(false);
        }
        fetching = true;
        int count = revoke();
        wire.runBlocking(() -> read(count), batch -> fetched(batch, count), failure -> {
            if (isActive()) {
                fail(failure);
            }
        });
    }

    private Batch read(int count) {
        if (unreadable != null) {
            throw unreadable;
        }
        List<Encoded> messages = new ArrayList<>();
        while (messages.size() < count && (messages.isEmpty() || !isCongested())) {
            StoredMessage message = Objects.requireNonNull(browse).next();
            if (message == null) {
                return new Batch(messages, true);
            }
            try {
                message.message().body();
            } catch (BrokerException e) {
                if (e.code() == ErrorCode.NOT_FOUND) {
                    continue; // It was consumed while its body was being read.
                }
                unreadable = new BrokerException(
                        e.code(), "Message " + message.msgId() + " cannot be browsed. " + e.getMessage(), e);
                break;
            }
            try {
                messages.add(encode(message, Delivery.NO_TOKEN));
            } catch (RuntimeException fault) {
                wire.log(System.Logger.Level.WARNING, "cannot browse message " + message.msgId() + ": " + fault);
            }
        }
        return new Batch(messages, false);
    }

    private void fetched(Batch batch, int count) {
        wanted += count - batch.messages().size();
        int cancelled = batch.atEnd() || batch.messages().isEmpty() ? 0 : revoke();
        for (Encoded message : batch.messages()) {
            send(message, cancelled);
            cancelled = 0;
        }
        fetching = false;
        if (drainWanted && (batch.atEnd() || wanted == 0)) {
            drainWanted = false;
            drained(revoke());
        } else if (wanted > 0) {
            poll = wire.channel()
                    .eventLoop()
                    .schedule(this::fetch, batch.atEnd() ? POLL_MILLIS : 0, TimeUnit.MILLISECONDS);
        }
    }
}
