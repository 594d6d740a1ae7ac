package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The number of messages that a question names, with the bound that keeps the action to those.
 *
 * @param throughMsgId the newest of them; empty if the action has no bound
 */
record CountedMessages(long count, OptionalLong throughMsgId) {

    /** The broker finds the newest message before it counts, so the count includes every message up to the bound. */
    static CountedMessages read(Semp semp, Endpoint endpoint, String where) {
        JsonObject page = semp.monitorPage(
                endpoint.path() + "/msgs?count=1&select=msgId&where=" + BrokerHttp.encode(where) + "&order=desc");
        long newest = Fields.rows(page, "data").stream()
                .mapToLong(row -> Fields.number(row, "msgId"))
                .max()
                .orElse(0);
        return new CountedMessages(Fields.number(Fields.child(page, "meta"), "count"), OptionalLong.of(newest));
    }

    /** Counts all messages of an endpoint. Staged ones can be newer than its {@code newestMsgId}, which is then no bound. */
    static CountedMessages of(JsonObject endpoint) {
        boolean canBound = Fields.number(endpoint, "stagedMsgCount") == 0;
        return new CountedMessages(
                Endpoint.messagesIn(endpoint),
                canBound ? OptionalLong.of(Fields.number(endpoint, "newestMsgId")) : OptionalLong.empty());
    }

    Map<String, Object> bound(Map<String, String> selection) {
        Map<String, Object> fields = new HashMap<>(selection);
        throughMsgId.ifPresent(msgId -> fields.put("throughMsgId", msgId));
        return fields;
    }

    /** Returns what a question must add to its number. */
    String caveat() {
        return throughMsgId.isPresent() ? "" : " Messages that arrive before you answer are included.";
    }
}
