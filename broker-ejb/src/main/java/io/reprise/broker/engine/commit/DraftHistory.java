package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.HistoryNote.Attempt;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.HistoryNote.Sent;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Collects a {@link Draft}'s notes for message histories, or nothing if the VPN keeps none [LOG.md L33]. Used only by the
 * {@link Committer} thread.
 */
public final class DraftHistory {

    /** Notes count towards an entry's size, so only a single huge operation can reach this. Its remaining notes are left out. */
    private static final int MAX_BYTES = 4 * Committer.MAX_ENTRY_BYTES;

    private static final int NOTE_BYTES = 24;

    private final EndpointDirectory directory;
    private final boolean on;
    private final long maxBytes;
    private final List<HistoryNote> notes = new ArrayList<>(0);
    private int bytes;

    /** @param maxRowBytes the limit on an entry, of which one operation may take half */
    DraftHistory(EndpointDirectory directory, long maxRowBytes) {
        this.maxBytes = Math.min(MAX_BYTES, maxRowBytes / 3);
        this.directory = directory;
        this.on = directory.vpn().settings().maxMsgHistoryBytes() > 0;
    }

    public boolean isOn() {
        return on;
    }

    public void sent(long msgId, RoutingDecision.Accepted accepted, Client publisher) {
        if (on) {
            add(new Sent(msgId, publisher, Headers.of(accepted.message().message()), accepted.skips()));
        }
    }

    public void duplicate(RoutingDecision.Duplicate duplicate, Client publisher) {
        if (on) {
            Message message = duplicate.message().message();
            add(new HistoryNote.Duplicate(message.topic().text(), publisher, Headers.of(message)));
        }
    }

    public void attempt(EngineDelivery delivery, Outcome outcome) {
        if (on) {
            add(attemptOf(delivery, outcome));
        }
    }

    /** An acknowledgement has no cause, even if its consumer was told that the commit had failed. */
    public static Attempt attemptOf(EngineDelivery delivery, Outcome outcome) {
        DeliveryFailure failure =
                outcome == Outcome.ACKNOWLEDGED ? null : delivery.result().failure();
        return new Attempt(
                delivery.ref().endpointId(),
                delivery.msgId(),
                delivery.deliveryCount(),
                outcome,
                delivery.consumer(),
                failure == null ? "" : failure.exceptionClass(),
                failure == null ? "" : withoutClass(failure));
    }

    /** Returns the exception's message and root cause, or a webhook's answer. A stack trace for each attempt would fill the quota. */
    private static String withoutClass(DeliveryFailure failure) {
        return failure.summary().replaceFirst("^" + Pattern.quote(failure.exceptionClass()) + "([:;] )?", "");
    }

    public void add(HistoryNote note) {
        if (on && bytes < maxBytes) {
            notes.add(note);
            bytes += NOTE_BYTES + textBytes(note);
        }
    }

    private static int textBytes(HistoryNote note) {
        if (note instanceof Sent sent) {
            int skips = 0;
            for (HistoryNote.Skip skip : sent.skips()) {
                skips += NOTE_BYTES + maxBytes(skip.reason(), "");
            }
            return skips + maxBytes(sent.client(), sent.headers());
        }
        if (note instanceof HistoryNote.Duplicate duplicate) {
            return maxBytes(duplicate.topic(), "") + maxBytes(duplicate.client(), duplicate.headers());
        }
        return note instanceof Attempt attempt
                ? maxBytes(attempt.client(), Headers.NONE)
                        + maxBytes(attempt.exceptionClass(), attempt.exceptionMessage())
                : 0;
    }

    private static int maxBytes(Client client, Headers headers) {
        return maxBytes(client.name(), client.username()) + maxBytes(headers.messageId(), headers.correlationId());
    }

    private static int maxBytes(String first, String second) {
        return 3 * (first.length() + second.length());
    }

    /** Returns an upper bound on what the notes add to the entry. */
    int bytes() {
        return bytes;
    }

    /** Adds the effect that holds the notes. Even without notes, it says that the entry belongs in the message history. */
    void addTo(List<Effect> effects) {
        if (!on) {
            return;
        }
        List<HistoryNote> all = new ArrayList<>(notes);
        for (Effect effect : effects) {
            EndpointConfig deleted =
                    effect instanceof Effect.EndpointDeleted gone ? directory.byId(gone.endpointId()) : null;
            if (deleted != null) {
                all.add(new HistoryNote.DeletedName(deleted.id(), deleted.kind(), deleted.name()));
            }
        }
        effects.add(new Effect.HistoryNotes(all));
    }
}
