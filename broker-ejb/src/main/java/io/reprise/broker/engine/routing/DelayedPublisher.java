package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.Draft;
import io.reprise.broker.engine.commit.DraftSubjects;
import io.reprise.broker.engine.commit.EncodedMessage;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Publishes delayed messages to live subscribers (topic subscribers without a queue) when they are due. Thread-safe. */
record DelayedPublisher(VpnCore core, Executor background) {
    private static final System.Logger LOG = SafeLogger.of(DelayedPublisher.class);

    /** Small enough to be stored in the commit's own row, unless one message is larger. */
    private static final int BATCH_BYTES = 128 * 1024;

    /** A delayed message; its content is null if it is damaged. */
    private record DueMessage(MessageSlot slot, @Nullable Message message) {}

    /** See {@link LiveStore#publishDelayed}. */
    void publish(List<Long> msgIds, IntConsumer done) {
        new SerialWork(
                        background,
                        () -> {
                            try {
                                submit(msgIds, done);
                            } catch (RuntimeException e) {
                                // An outage has its own alarm.
                                boolean expected =
                                        e instanceof StoreUnavailableException || e instanceof BrokerException;
                                LOG.log(
                                        expected ? System.Logger.Level.DEBUG : System.Logger.Level.WARNING,
                                        "Delayed messages cannot be published now, and will be tried again",
                                        e);
                                done.accept(0);
                            }
                        },
                        () -> done.accept(0))
                .signal();
    }

    private void submit(List<Long> msgIds, IntConsumer done) {
        List<DueMessage> batch = new ArrayList<>();
        int handled = read(msgIds, batch);
        MessageEncoding encoding = MessageEncoding.of(
                batch.stream().map(DueMessage::message).filter(Objects::nonNull).toList(), core.store());
        int entryBytes = UnitOperation.entryBytes(encoding.messages(), batch.size());
        core.writeAndCount(entryBytes, draft -> decide(batch, encoding.messages(), draft))
                .whenDecided(background, outcome -> {
                    done.accept(outcome instanceof CommitOutcome.Stored ? handled : 0);
                    UploadRef upload = encoding.upload();
                    boolean unused = outcome instanceof CommitOutcome.Rejected
                            || (outcome instanceof CommitOutcome.Stored stored && stored.messages() == 0);
                    if (upload != null && unused) {
                        core.store().deleteUploads(List.of(upload));
                    } else if (upload != null && outcome instanceof CommitOutcome.Stored) {
                        core.uploads().decided(upload);
                    }
                });
    }

    /** Fills the batch and returns how many of the ids it covers. A message that the log no longer has is left out. */
    private int read(List<Long> msgIds, List<DueMessage> batch) {
        int handled = 0;
        long bytes = 0;
        for (long msgId : msgIds) {
            MessageSlot slot = core.reader().slot(msgId);
            if (slot != null) {
                bytes += slot.body().length();
                if (bytes > BATCH_BYTES && !batch.isEmpty()) {
                    break;
                }
                batch.add(new DueMessage(slot, content(msgId)));
            }
            handled++;
        }
        return handled;
    }

    private @Nullable Message content(long msgId) {
        try {
            StoredContent stored = core.reader().readSingle(msgId);
            return stored == null ? null : MessageCodec.decode(stored.content());
        } catch (MalformedWireException | BrokerException e) {
            if (e instanceof BrokerException failure && failure.code() != ErrorCode.CORRUPT_BODY) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.ERROR,
                    "Delayed message " + msgId + " is damaged, and is not published on its subject",
                    e);
            return null;
        }
    }

    /** Returns the number of copies. A message that an earlier attempt has removed is skipped. */
    private static int decide(List<DueMessage> batch, List<EncodedMessage> contents, Draft draft) {
        int copies = 0;
        int next = 0;
        for (DueMessage due : batch) {
            MessageSlot slot = due.slot();
            EncodedMessage content = due.message() == null ? null : contents.get(next++);
            AckRef ref = new AckRef(
                    VpnState.SNAPSHOTS,
                    draft.state().snapshots().generationOf(slot.msgId()),
                    slot.msgId(),
                    slot.sizeBytes());
            if (!draft.isOnEndpoint(ref)) {
                continue;
            }
            if (content == null || Expiry.hasPassed(slot.senderExpirationMillis(), draft.nowMillis())) {
                draft.remove(ref, DelayedSlots.DROPPED);
            } else {
                draft.remove(ref, DelayedSlots.PUBLISHED);
                draft.place(copy(slot, content, draft));
                copies++;
            }
        }
        return copies;
    }

    /** Endpoints and the replay log already have the original, so the copy is only for live subscribers. */
    private static MessageSlot copy(MessageSlot delayed, EncodedMessage content, Draft draft) {
        return new MessageSlot(
                0,
                delayed.topic(),
                delayed.sizeBytes(),
                delayed.priority(),
                delayed.persistent(),
                false,
                draft.timeMillis(),
                delayed.senderExpirationMillis(),
                SubjectPosition.NONE,
                content.message().becomesSnapshot() ? DraftSubjects.snapshotOnly() : List.of(),
                PublishAcceptor.storeBody(content, draft),
                delayed.dmqEligible(),
                0,
                false,
                null);
    }
}
