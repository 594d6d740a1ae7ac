package io.reprise.broker.engine.history;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.history.HistoryWriter.Extent;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.HistoryNote.Headers;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.history.MessageHistoryQuery.Key;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Answers one query. It looks for the matching publications from the newest block backwards, and then follows those messages
 * forwards. A note's <em>position</em> is its block's offset plus its index there. Not thread-safe.
 */
public final class HistoryReader {

    private static final int MAX_EVENTS_PER_PAGE = 10_000;

    private final VpnCore core;
    private final long originBits;
    private final MessageHistoryQuery query;
    private final Extent extent;
    private final List<Timeline> found = new ArrayList<>();

    /** The offset of the oldest block that has an event of a found message. */
    private long followFrom = Long.MAX_VALUE;

    private boolean timedOut;

    private HistoryReader(VpnCore core, long originBits, MessageHistoryQuery query, Extent extent) {
        this.core = core;
        this.originBits = originBits;
        this.query = query;
        this.extent = extent;
    }

    /** The answer covers every commit made before the call. Blocks on the database. */
    public static MessageHistoryPage read(
            VpnCore core, long originBits, HistoryWriter writer, MessageHistoryQuery query) {
        if (core.directory().vpn().settings().maxMsgHistoryBytes() == 0) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "VPN '" + core.store().vpn()
                            + "' keeps no message history. Set its maxMsgHistoryUsage to record one.");
        }
        core.requireDatabase();
        // A non-persistent send is confirmed while its commit is still being written.
        core.callOnCommitter(state -> true);
        try {
            writer.catchUp();
            return new HistoryReader(core, originBits, query, writer.extent()).run();
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the message history");
        }
    }

    private MessageHistoryPage run() {
        long deadlineMillis = core.clock().millis() + query.timeLimit().toMillis();
        long msgId = query.resumeAt() == 0 ? msgIdOfQuery() : 0;
        if (msgId != 0) {
            findByMsgId(msgId);
        }
        long resumeAt = query.key() == Key.MSG_ID ? 0 : findByHeader(deadlineMillis);
        follow();
        return new MessageHistoryPage(
                found.stream()
                        .map(timeline -> timeline.history(originBits))
                        .filter(history -> !history.events().isEmpty())
                        .toList(),
                resumeAt,
                timedOut);
    }

    /** Returns 0 if the query does not name one of this VPN's ids. */
    private long msgIdOfQuery() {
        String text = query.id().strip();
        if (query.key() != Key.MSG_ID && query.key() != Key.ANY) {
            return 0;
        }
        if (text.matches("[0-9]{1,18}")) {
            return Long.parseLong(text);
        }
        try {
            ReplicationGroupMsgId id = ReplicationGroupMsgId.parse(text);
            return id.origin() == originBits ? id.msgId() : 0;
        } catch (BrokerException otherText) {
            if (query.key() == Key.ANY) {
                return 0;
            }
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "msgId",
                    "'" + text + "'",
                    "a number, or a replication group message id");
        }
    }

    /** The id may be that of a moved or corrected message, whose original is further back, or older than the whole history. */
    private void findByMsgId(long msgId) {
        long rootMsgId = msgId;
        long publishedAt = 0;
        HistoryScan scan = scan(extent.start(), extent.end(), true);
        for (MessageHistoryBlock block = scan.next(); block != null && publishedAt == 0; block = scan.next()) {
            List<EntryHead> records = scan.records(block, Set.of(IdHashes.ofMsgId(rootMsgId)));
            for (int i = records.size() - 1; i >= 0; i--) {
                rootMsgId = originalOf(rootMsgId, records.get(i));
                publishedAt = publishes(records.get(i), rootMsgId) ? block.startOffset() : publishedAt;
            }
        }
        found.add(new Timeline(core.directory(), rootMsgId));
        followFrom = Math.max(publishedAt, extent.start());
    }

    /** Returns the id itself unless the record moves or corrects the message. */
    private static long originalOf(long msgId, EntryHead record) {
        long rootMsgId = msgId;
        for (MessageSlot slot : record.messages()) {
            rootMsgId = slot.msgId() == msgId ? slot.rootMsgId() : rootMsgId;
        }
        for (HistoryNote note : HistoryRecords.notes(record)) {
            if (note instanceof HistoryNote.Corrected corrected && corrected.newRootMsgId() == rootMsgId) {
                return corrected.rootMsgId();
            }
        }
        return rootMsgId;
    }

    private static boolean publishes(EntryHead record, long msgId) {
        return record.messages().stream().anyMatch(slot -> slot.msgId() == msgId && slot.alias() == null);
    }

    /** Returns the position before which the next page continues, or 0 if there is none. */
    private long findByHeader(long deadlineMillis) {
        long before = query.resumeAt() == 0 ? extent.end() : Math.min(query.resumeAt(), extent.end());
        List<String> ids = query.spellings().stream().map(HistoryNote::cut).toList();
        List<Integer> hashes = ids.stream().map(IdHashes::ofHeader).toList();
        HistoryScan scan = scan(extent.start(), before, true);
        for (MessageHistoryBlock block = scan.next(); block != null; block = scan.next()) {
            long position = block.startOffset();
            List<Match> matches = new ArrayList<>();
            List<EntryHead> records = query.key() == Key.NONE ? scan.records(block) : scan.records(block, hashes);
            for (EntryHead record : records) {
                for (HistoryNote note : HistoryRecords.notes(record)) {
                    if (position < before && ids.stream().anyMatch(id -> matches(note, id))) {
                        matches.add(new Match(position, note, record.lastTimeMillis()));
                    }
                    position++;
                }
            }
            for (int i = matches.size() - 1; i >= 0; i--) {
                if (found.size() == query.limit()) {
                    return matches.get(i).position() + 1;
                }
                add(matches.get(i), block);
            }
            if (block.startOffset() > extent.start() && core.clock().millis() >= deadlineMillis) {
                timedOut = true;
                return block.startOffset();
            }
        }
        return 0;
    }

    private record Match(long position, HistoryNote note, long timeMillis) {}

    private boolean matches(HistoryNote note, String id) {
        if (query.key() == Key.NONE) {
            return note instanceof HistoryNote.Sent || note instanceof HistoryNote.Duplicate;
        }
        Headers headers = note instanceof HistoryNote.Sent sent
                ? sent.headers()
                : note instanceof HistoryNote.Duplicate duplicate ? duplicate.headers() : Headers.NONE;
        boolean byMessageId = !headers.messageId().isEmpty()
                && IdHashes.withoutPrefix(headers.messageId()).equals(IdHashes.withoutPrefix(id));
        return (query.key() != Key.CORRELATION_ID && byMessageId)
                || (query.key() != Key.MESSAGE_ID && headers.correlationId().equals(id));
    }

    private void add(Match match, MessageHistoryBlock block) {
        if (match.note() instanceof HistoryNote.Duplicate duplicate) {
            found.add(Timeline.ofDuplicate(core.directory(), duplicate, match.timeMillis()));
        } else if (match.note() instanceof HistoryNote.Sent sent
                && found.stream().noneMatch(timeline -> timeline.rootMsgId() == sent.msgId())) {
            found.add(new Timeline(core.directory(), sent.msgId()));
            followFrom = Math.min(followFrom, block.startOffset());
        }
    }

    private void follow() {
        Set<Integer> wanted = new HashSet<>();
        for (Timeline timeline : found) {
            timeline.limitEvents(MAX_EVENTS_PER_PAGE / found.size());
            timeline.addHashesTo(wanted);
        }
        HistoryScan scan = scan(followFrom, extent.end(), false);
        for (MessageHistoryBlock block = scan.next(); block != null; block = scan.next()) {
            List<EntryHead> records = scan.records(block, wanted);
            if (!records.isEmpty()) {
                for (Timeline timeline : found) {
                    records.forEach(timeline::apply);
                    timeline.addHashesTo(wanted);
                }
            }
        }
    }

    private HistoryScan scan(long from, long to, boolean newestFirst) {
        return new HistoryScan(core.store().messageHistory(), from, to, newestFirst);
    }
}
