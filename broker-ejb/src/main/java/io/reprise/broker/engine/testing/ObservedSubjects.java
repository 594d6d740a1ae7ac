package io.reprise.broker.engine.testing;

import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Adds direct messages to the journal, because most of them are in no commit. */
record ObservedSubjects(LiveSubjects subjects, UnaryOperator<Message> shiftDeliveryTime, Journal journal)
        implements LiveSubjects {

    @Override
    public void publish(Message direct) {
        Message shifted = shiftDeliveryTime.apply(direct);
        subjects.publish(shifted);
        journal.publishedDirect(shifted);
    }

    @Override
    public LiveSubscription subscribe(LiveRequest request, Runnable ready) {
        return subjects.subscribe(request, ready);
    }

    @Override
    public MirrorSubscription mirror(MirrorRequest request, Runnable ready) {
        return subjects.mirror(request, ready);
    }

    @Override
    public LiveTap openTap(String clientName, Runnable ready) {
        return subjects.openTap(clientName, ready);
    }

    @Override
    public Optional<LiveMessage> snapshot(TopicName subject) {
        return subjects.snapshot(subject);
    }

    @Override
    public boolean deleteSnapshot(TopicName subject) {
        return subjects.deleteSnapshot(subject);
    }

    @Override
    public LiveStatistics statistics() {
        return subjects.statistics();
    }
}
