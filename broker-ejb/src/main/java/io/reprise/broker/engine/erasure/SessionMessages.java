package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.Outcomes;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.mqtt.MessageRecords;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds and removes the messages in the records of MQTT sessions: wills, and copies of retained messages. */
record SessionMessages(VpnCore core, Criteria criteria) {
    /** @param matches whether the message meets the criteria, which it cannot if they name ids */
    record Found(String sessionId, String key, int crc32c, boolean matches) {
        boolean isWill() {
            return key.equals(MessageRecords.WILL);
        }
    }

    List<Found> find(Predicate<Found> wanted) {
        return core.sessionRecords().ids().stream()
                .flatMap(this::in)
                .filter(wanted)
                .toList();
    }

    void removeIf(Predicate<Found> erased) {
        find(erased).forEach(this::remove);
    }

    /** The committer checks the record again, because its client may have set another. */
    private void remove(Found found) {
        SessionChange removal = SessionChange.remove(found.sessionId(), found.key());
        core.decide(removal.sizeBytes(), (operation, draft) -> {
                    if (!draft.isBlank()) {
                        return false;
                    }
                    if (in(found.sessionId()).anyMatch(found::equals)) {
                        draft.addEffect(new Effect.SessionChanged(removal));
                    }
                    draft.include(operation, Outcomes.DONE);
                    return true;
                })
                .await()
                .orThrow();
    }

    private Stream<Found> in(String sessionId) {
        return core.sessionRecords().of(sessionId).entrySet().stream()
                .filter(record -> MessageRecords.hasMessage(record.getKey()))
                .flatMap(record -> read(sessionId, record.getKey(), record.getValue()).stream());
    }

    private Optional<Found> read(String sessionId, String key, byte[] value) {
        try {
            byte[] content = MessageRecords.content(key, value);
            return Optional.of(new Found(
                    sessionId,
                    key,
                    EntryCodec.crc32c(content, 0, content.length),
                    criteria.matches(new ArrivedMessage(MessageCodec.decode(content), 0))));
        } catch (MalformedWireException notAMessage) {
            return Optional.empty();
        }
    }
}
