package io.reprise.broker.model.live;

/**
 * A position in a topic's message sequence. Immutable.
 *
 * @param epoch identifies the sequence; a restarted sequence has a higher epoch than all earlier ones of the topic
 * @param seq the number of a guaranteed message within the epoch, starting at 1; 0 is before the first
 */
public record SubjectPosition(long epoch, long seq) {
    /** The position of a topic with no known guaranteed message. */
    public static final SubjectPosition NONE = new SubjectPosition(0, 0);

    public SubjectPosition {
        if (epoch < 0 || seq < 0) {
            throw new IllegalArgumentException("epoch " + epoch + ", seq " + seq + ", allowed 0 or more");
        }
    }
}
