package io.reprise.broker.ra.xa;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A branch participant that records its callbacks. */
final class RecordingParticipant implements BranchParticipant {
    final List<String> callbacks = new CopyOnWriteArrayList<>();
    private @Nullable Branch branch;

    void publish(String text) {
        if (branch == null) {
            throw new IllegalStateException("not joined");
        }
        branch.unit().publish(Message.to(TopicName.of("a/b")).text(text).build());
    }

    @Nullable
    Branch branch() {
        return branch;
    }

    @Override
    public void join(Branch joined) {
        callbacks.add("join");
        branch = joined;
    }

    @Override
    public void leave() {
        callbacks.add("leave");
    }

    @Override
    public void settled(Branch decided) {
        callbacks.add("settled " + decided.state());
    }

    @Override
    public void failDeliveries(Branch decided) {
        callbacks.add("returned " + decided.state());
    }
}
