package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.Alias;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.DeadLetterGroup;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rule that gives a dead letter its group. It uses the stored failure, so a message never changes its group while it is on a queue. */
enum Grouping {
    BY_CAUSE,
    /** The rule of release 1.4. */
    BY_FRAME,
    /** The rule of releases up to 1.3, whose nodes compute a message's group themselves. */
    BY_TEXT,
    /** Two levels: each group belongs to a line. No released rule gives one of these ids to other messages. */
    BY_LINE;

    static Grouping at(FormatLevel level) {
        return level.allows(FormatLevel.SIX) ? BY_CAUSE : BY_TEXT;
    }

    /** Returns the other rules, in the order in which they are tried for an id. */
    List<Grouping> others() {
        return Stream.of(values()).filter(other -> other != this).toList();
    }

    /** Returns an empty id if the message is not a dead letter. */
    String idOf(MessageSlot slot) {
        DeadLetter death = slot.deadLetter();
        if (death == null) {
            return "";
        }
        Optional<DeliveryFailure> failure = failureOf(slot);
        return switch (this) {
            case BY_CAUSE -> DeadLetterGroup.idOf(death, failure);
            case BY_FRAME -> DeadLetterGroup.frameIdOf(death, failure);
            case BY_TEXT -> DeadLetterGroup.textIdOf(death, failure);
            case BY_LINE -> DeadLetterGroup.patternIdOf(death, failure);
        };
    }

    /** Returns an empty id if the rule has one level, or the message is not a dead letter. */
    String lineIdOf(MessageSlot slot) {
        DeadLetter death = slot.deadLetter();
        return this != BY_LINE || death == null ? "" : DeadLetterGroup.lineIdOf(death, failureOf(slot));
    }

    private static Optional<DeliveryFailure> failureOf(MessageSlot slot) {
        return Optional.ofNullable(slot.alias()).map(Alias::failure);
    }
}
