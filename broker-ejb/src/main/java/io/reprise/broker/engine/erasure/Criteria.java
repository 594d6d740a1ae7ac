package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The compiled criteria of a job. Immutable. */
final class Criteria {
    static final Criteria NONE = new Criteria("", "", Set.of());

    final String selectorText;
    final String filterText;
    /** The ids under which the messages were published. */
    final Set<Long> msgIds;

    private final @Nullable Selector selector;
    private final @Nullable TopicFilter filter;

    Criteria(String selectorText, String filterText, Set<Long> msgIds) {
        SelectorParser.requireStorableLength(selectorText);
        this.selectorText = selectorText;
        this.filterText = filterText;
        this.msgIds = msgIds;
        this.selector = selectorText.isBlank() ? null : Selector.compile(selectorText);
        this.filter = filterText.isEmpty() ? null : TopicFilter.of(filterText);
        if (filter != null && filter.isException()) {
            throw refused("topic filter", filterText, "a filter without a leading !");
        }
    }

    /** Validates a request. May block on the database. */
    static Criteria of(ErasureCriteria request, VpnEpoch epoch) {
        if (request.selector().isBlank()
                && request.topicFilter().isBlank()
                && request.msgIds().isEmpty()) {
            throw refused("criteria", "none", "a selector, a topic filter or message ids");
        }
        if (request.msgIds().size() > ErasureCriteria.MAX_MSG_IDS) {
            throw refused("number of message ids", request.msgIds().size(), "at most " + ErasureCriteria.MAX_MSG_IDS);
        }
        Set<Long> roots = new HashSet<>();
        for (String text : request.msgIds()) {
            long msgId = parse(text.strip(), epoch.originBits());
            MessageSlot slot = epoch.core().reader().slot(msgId);
            roots.add(slot == null ? msgId : slot.rootMsgId());
        }
        return new Criteria(request.selector(), request.topicFilter(), roots);
    }

    private static long parse(String text, long originBits) {
        if (text.matches("0*[1-9][0-9]{0,17}")) {
            return Long.parseLong(text);
        }
        ReplicationGroupMsgId id = text.startsWith("rmid1:") ? ReplicationGroupMsgId.parse(text) : null;
        if (id == null || id.origin() != originBits || id.msgId() <= 0) {
            throw refused(
                    "message id", "'" + text + "'", "a positive number, or a replication group message id of this VPN");
        }
        return id.msgId();
    }

    private static BrokerException refused(String what, Object actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, what + " of an erasure", actual, allowed);
    }

    boolean hasIds() {
        return !msgIds.isEmpty();
    }

    boolean needsContent() {
        return selector != null;
    }

    boolean matchesId(long msgId) {
        return msgIds.isEmpty() || msgIds.contains(msgId);
    }

    boolean matchesTopic(String topic) {
        return filter == null || filter.matches(TopicName.of(topic));
    }

    boolean matchesContent(ArrivedMessage message) {
        return selector == null || selector.matches(message, 1);
    }

    /** See {@link Selector#nearMiss}. */
    String nearMiss(long msgId, ArrivedMessage message) {
        return selector == null ? "" : selector.nearMiss(msgId, message, 1, null);
    }

    /** Tests a message that has no id yet. */
    boolean matches(ArrivedMessage arrived) {
        return msgIds.isEmpty() && matchesTopic(arrived.message().topic().text()) && matchesContent(arrived);
    }

    /** Tests what the message history knows. The selector must match because of the headers, not because the properties are missing. */
    boolean matches(long msgId, String topic, HistoryNote.Headers headers) {
        if (!matchesId(msgId) || !matchesTopic(topic)) {
            return false;
        }
        return selector == null
                || (matchesContent(withOnly(topic, headers))
                        && !matchesContent(withOnly(topic, HistoryNote.Headers.NONE)));
    }

    /** The history does not know whether the sender gave a timestamp, so the time of arrival cannot stand for it. */
    private static ArrivedMessage withOnly(String topic, HistoryNote.Headers headers) {
        Message message = Message.to(TopicName.of(topic))
                .messageId(headers.messageId().isEmpty() ? null : headers.messageId())
                .correlationId(headers.correlationId().isEmpty() ? null : headers.correlationId())
                .build();
        return new ArrivedMessage(message, 0);
    }
}
