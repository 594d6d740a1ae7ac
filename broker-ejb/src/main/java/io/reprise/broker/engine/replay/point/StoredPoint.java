package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.RollForward;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.store.RestorePointRow;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A restore point, and the encoding of its row [LOG.md L39].
 *
 * @param logCreatedMillis identifies the replay log at the point. Nothing is recorded between that log's deletion and the next log
 * @param lastMsgId the last message id that was assigned before the point
 * @param applications those that its recovery restarts
 * @param backupIds by schema, the id that its backup file reports when it is loaded
 */
public record StoredPoint(
        String name,
        PointPosition position,
        long logCreatedMillis,
        long lastMsgId,
        EndpointNames endpoints,
        List<String> applications,
        Map<String, String> backupIds) {
    private static final int FORMAT = 1;

    public long commitNo() {
        return position.commitNo();
    }

    public String label() {
        return "restore point '" + name + "'";
    }

    boolean belongsTo(@Nullable ReplayLogConfig log) {
        return log != null && log.createdMillis() == logCreatedMillis;
    }

    /** Whether the point was taken for this endpoint. */
    public boolean isFor(EndpointConfig endpoint) {
        List<String> names = endpoint.kind() == EndpointKind.QUEUE ? endpoints.queues() : endpoints.topicEndpoints();
        return endpoints.equals(EndpointNames.ALL) ? !endpoint.isTemporary() : names.contains(endpoint.name());
    }

    boolean wasTakenDuring(EndpointReplay running) {
        RollForward rollForward = running.scope().rollForward();
        return rollForward == null
                ? running.startedMillis() < position.timeMillis()
                : rollForward.beganCommitNo() <= commitNo() && rollForward.pointCommitNo() < commitNo();
    }

    RestorePoint view(boolean covered) {
        return new RestorePoint(
                name,
                Instant.ofEpochMilli(position.timeMillis()),
                commitNo(),
                position.source(),
                endpoints,
                covered,
                applications);
    }

    StoredPoint renamed(String newName) {
        return new StoredPoint(newName, position, logCreatedMillis, lastMsgId, endpoints, applications, backupIds);
    }

    public RestorePointRow toRow(String vpn) {
        WireWriter out =
                new WireWriter(64).writeByte(FORMAT).writeByte(position.source().ordinal());
        out.writeVarLong(commitNo()).writeVarLong(position.timeMillis());
        writeAll(
                out,
                position.savedMsgIds().keySet(),
                endpointId -> writeAll(out.writeVarLong(endpointId), position.savedOn(endpointId), out::writeVarLong));
        out.writeVarLong(logCreatedMillis).writeVarLong(lastMsgId);
        writeAll(out, endpoints.queues(), out::writeString);
        writeAll(out, endpoints.topicEndpoints(), out::writeString);
        if (!applications.isEmpty() || !backupIds.isEmpty()) {
            writeApplications(out);
        }
        out.writeInt(EntryCodec.crc32c(out.toByteArray(), 0, out.size()));
        return new RestorePointRow(vpn, name, out.toByteArray());
    }

    private void writeApplications(WireWriter out) {
        writeAll(out, applications, out::writeString);
        writeAll(
                out,
                backupIds.entrySet(),
                each -> out.writeString(each.getKey()).writeString(each.getValue()));
    }

    /** A damaged row becomes a point before the start of the log, which is listed as not covered and can be deleted. */
    public static StoredPoint of(RestorePointRow row) {
        if (!EntryCodec.isIntact(row.content()) || row.content()[0] != FORMAT) {
            return new StoredPoint(
                    row.name(),
                    new PointPosition(RestorePoint.Source.POSITION, 0, 0, Map.of()),
                    0,
                    0,
                    EndpointNames.ALL,
                    List.of(),
                    Map.of());
        }
        WireReader in = new WireReader(row.content(), 1, row.content().length - 1 - Integer.BYTES);
        return new StoredPoint(
                row.name(),
                new PointPosition(
                        RestorePoint.Source.values()[in.readByte()], in.readVarLong(), in.readVarLong(), readSaved(in)),
                in.readVarLong(),
                in.readVarLong(),
                new EndpointNames(readAll(in, in::readString), readAll(in, in::readString)),
                in.hasMore() ? readAll(in, in::readString) : List.of(),
                in.hasMore() ? readBackupIds(in) : Map.of());
    }

    private static Map<String, String> readBackupIds(WireReader in) {
        return readAll(in, () -> Map.entry(in.readString(), in.readString())).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Map<Long, List<Long>> readSaved(WireReader in) {
        Map<Long, List<Long>> saved = new HashMap<>();
        for (int left = in.readCount(); left > 0; left--) {
            saved.put(in.readVarLong(), readAll(in, in::readVarLong));
        }
        return saved;
    }

    public static <T> void writeAll(WireWriter out, Collection<T> values, Consumer<T> writer) {
        out.writeVarInt(values.size());
        values.forEach(writer);
    }

    public static <T> List<T> readAll(WireReader in, Supplier<T> reader) {
        return Stream.generate(reader).limit(in.readCount()).toList();
    }
}
