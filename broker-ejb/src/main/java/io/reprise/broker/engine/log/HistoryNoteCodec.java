package io.reprise.broker.engine.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.engine.log.Effect.HistoryNotes;
import io.reprise.broker.engine.log.HistoryNote.Attempt;
import io.reprise.broker.engine.log.HistoryNote.Client;
import io.reprise.broker.engine.log.HistoryNote.Corrected;
import io.reprise.broker.engine.log.HistoryNote.DeletedName;
import io.reprise.broker.engine.log.HistoryNote.Duplicate;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.HistoryNote.Outcome;
import io.reprise.broker.engine.log.HistoryNote.Sent;
import io.reprise.broker.engine.log.HistoryNote.Skip;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.ArrayList;
import java.util.List;

/** Encodes the {@link HistoryNotes} of one entry. A client is written at its first use, and then by its number. Used once. */
final class HistoryNoteCodec {

    private static final int SENT = 1;
    private static final int DUPLICATE = 2;
    private static final int ATTEMPT = 3;
    private static final int DELETED_NAME = 4;
    private static final int CORRECTED = 5;

    /** Later clients are written in full each time, which keeps the search short. */
    private static final int MAX_NUMBERED_CLIENTS = 32;

    private final List<Client> clients = new ArrayList<>();

    private HistoryNoteCodec() {}

    static void write(WireWriter out, HistoryNotes effect) {
        HistoryNoteCodec codec = new HistoryNoteCodec();
        out.writeVarInt(effect.notes().size());
        effect.notes().forEach(note -> codec.writeNote(out, note));
    }

    static HistoryNotes read(WireReader in) {
        return new HistoryNotes(EntryCodec.readList(in, new HistoryNoteCodec()::readNote));
    }

    private void writeNote(WireWriter out, HistoryNote note) {
        if (note instanceof Sent sent) {
            writeClient(out.writeByte(SENT).writeVarLong(sent.msgId()), sent.client());
            writeHeaders(out, sent.headers());
            out.writeVarInt(sent.skips().size());
            sent.skips().forEach(skip -> writeText(out.writeVarLong(skip.endpointId()), skip.reason()));
        } else if (note instanceof Duplicate duplicate) {
            writeClient(writeText(out.writeByte(DUPLICATE), duplicate.topic()), duplicate.client());
            writeHeaders(out, duplicate.headers());
        } else if (note instanceof Attempt attempt) {
            out.writeByte(ATTEMPT).writeVarLong(attempt.endpointId()).writeVarLong(attempt.msgId());
            out.writeVarInt(attempt.number()).writeByte(attempt.outcome().ordinal());
            writeClient(out, attempt.client());
            writeText(writeText(out, attempt.exceptionClass()), attempt.exceptionMessage());
        } else if (note instanceof DeletedName deleted) {
            out.writeByte(DELETED_NAME).writeVarLong(deleted.endpointId());
            writeText(out.writeByte(deleted.kind() == EndpointKind.QUEUE ? 1 : 0), deleted.name());
        } else if (note instanceof Corrected corrected) {
            out.writeByte(CORRECTED).writeVarLong(corrected.endpointId()).writeVarLong(corrected.msgId());
            out.writeVarLong(corrected.rootMsgId()).writeVarLong(corrected.newRootMsgId());
        } else {
            throw new AssertionError(note);
        }
    }

    private HistoryNote readNote(WireReader in) {
        int tag = in.readByte();
        return switch (tag) {
            case SENT ->
                new Sent(
                        in.readVarLong(),
                        readClient(in),
                        readHeaders(in),
                        EntryCodec.readList(in, skip -> new Skip(skip.readVarLong(), skip.readString())));
            case DUPLICATE -> new Duplicate(in.readString(), readClient(in), readHeaders(in));
            case ATTEMPT ->
                new Attempt(
                        in.readVarLong(),
                        in.readVarLong(),
                        in.readVarInt(),
                        EntryCodec.readEnum(in, Outcome.values(), "outcome"),
                        readClient(in),
                        in.readString(),
                        in.readString());
            case DELETED_NAME ->
                new DeletedName(
                        in.readVarLong(),
                        EntryCodec.readBoolean(in) ? EndpointKind.QUEUE : EndpointKind.TOPIC_ENDPOINT,
                        in.readString());
            case CORRECTED -> new Corrected(in.readVarLong(), in.readVarLong(), in.readVarLong(), in.readVarLong());
            default ->
                throw new MalformedWireException("history note " + tag + " is unknown: written by a newer broker");
        };
    }

    private void writeClient(WireWriter out, Client client) {
        int number = clients.indexOf(client) + 1;
        out.writeByte(number);
        if (number == 0) {
            writeText(writeText(out, HistoryNote.cut(client.name())), HistoryNote.cut(client.username()));
            remember(client);
        }
    }

    private Client readClient(WireReader in) {
        int number = in.readByte();
        if (number > clients.size()) {
            throw new MalformedWireException("client " + number + " of " + clients.size());
        }
        return number == 0 ? remember(new Client(in.readString(), in.readString())) : clients.get(number - 1);
    }

    private Client remember(Client client) {
        if (clients.size() < MAX_NUMBERED_CLIENTS) {
            clients.add(client);
        }
        return client;
    }

    private static void writeHeaders(WireWriter out, Headers headers) {
        writeText(writeText(out, headers.messageId()), headers.correlationId());
    }

    private static Headers readHeaders(WireReader in) {
        return new Headers(in.readString(), in.readString());
    }

    /** Replaces an unpaired surrogate, which {@link WireWriter#writeString} would refuse. A client's name must not fail a commit. */
    private static WireWriter writeText(WireWriter out, String text) {
        return out.writeBytes(text.getBytes(UTF_8));
    }
}
