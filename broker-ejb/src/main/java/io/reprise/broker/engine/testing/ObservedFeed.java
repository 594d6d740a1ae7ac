package io.reprise.broker.engine.testing;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.HistoryChanges;
import io.reprise.broker.model.message.Message;

/** Shows each commit to the journal. A large message is read from the database, on the committer thread. */
record ObservedFeed(LiveFeed feed, VpnCore core, Journal journal) implements LiveFeed {

    @Override
    public void committed(EntryHead head, byte[] body) {
        feed.committed(head, body);
        MessageReader reader = core.reader();
        journal.committed(
                head, core.directory(), slot -> reader.decode(new StoredContent(slot, reader.content(body, slot))));
    }

    @Override
    public void recovered(MessageSlot slot, boolean snapshot, boolean inHistory) {
        feed.recovered(slot, snapshot, inHistory);
    }

    @Override
    public void recovering(long missingThroughMsgId) {
        feed.recovering(missingThroughMsgId);
    }

    @Override
    public void recoveredThrough(long lastMsgId) {
        feed.recoveredThrough(lastMsgId);
    }

    @Override
    public void retransmitted(Message message) {
        feed.retransmitted(message);
    }

    @Override
    public long retainFromMsgId() {
        return feed.retainFromMsgId();
    }

    @Override
    public HistoryChanges takeHistoryChanges() {
        return feed.takeHistoryChanges();
    }
}
