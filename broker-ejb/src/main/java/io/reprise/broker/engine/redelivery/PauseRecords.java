package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.failure.StoredPause;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.state.SessionTable;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import io.reprise.broker.model.session.SessionChange;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the pauses of up to 1,000 beans as records of a reserved session. Thread-safe. */
record PauseRecords(VpnCore core) {
    private static final int MAX_RECORDS = 1_000;

    Optional<StoredPause> find(long endpointId, String bean) {
        return Optional.ofNullable(records().get(key(endpointId, bean))).map(PauseRecords::decode);
    }

    void store(long endpointId, String bean, Supplier<Optional<StoredPause>> current) {
        core.write(draft -> {
            obsoleteKeys().forEach(key -> change(key, Optional.empty(), draft));
            change(key(endpointId, bean), current.get(), draft);
        });
    }

    /** Returns the records of deleted endpoints, or else the oldest of a full table: its bean may never be deployed again. */
    private List<String> obsoleteKeys() {
        Map<String, byte[]> records = records();
        List<String> deleted = records.keySet().stream()
                .filter(key -> core.directory().byId(Long.parseLong(key.substring(0, key.indexOf('/')))) == null)
                .toList();
        if (records.size() < MAX_RECORDS || !deleted.isEmpty()) {
            return deleted;
        }
        return records.entrySet().stream()
                .sorted(Comparator.comparingLong(
                        record -> decode(record.getValue()).sinceMillis()))
                .limit(records.size() - MAX_RECORDS + 1L)
                .map(Map.Entry::getKey)
                .toList();
    }

    private Map<String, byte[]> records() {
        return core.sessionRecords().of(SessionTable.BEAN_PAUSES);
    }

    private static String key(long endpointId, String bean) {
        return endpointId + "/" + bean;
    }

    private static void change(String key, Optional<StoredPause> pause, Draft draft) {
        draft.addEffect(new Effect.SessionChanged(
                pause.map(value -> new SessionChange(SessionTable.BEAN_PAUSES, key, encode(value)))
                        .orElseGet(() -> SessionChange.remove(SessionTable.BEAN_PAUSES, key))));
    }

    static byte[] encode(StoredPause pause) {
        return new WireWriter(64)
                .writeString(pause.cause())
                .writeByte(pause.outage() ? 1 : 0)
                .writeVarLong(pause.sinceMillis())
                .toByteArray();
    }

    static StoredPause decode(byte[] value) {
        WireReader in = new WireReader(value);
        return new StoredPause(in.readString(), in.readByte() != 0, in.readVarLong());
    }
}
