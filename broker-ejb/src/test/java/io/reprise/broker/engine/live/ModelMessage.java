package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.SubjectPosition;

/**
 * A message that a model run published.
 *
 * @param number its number in publish order, which is also its text
 * @param msgId 0 for a direct message
 * @param position its sequence position on its topic; for a direct message, that of the last guaranteed message before it
 * @param millis the time of publishing
 */
record ModelMessage(int number, String topic, boolean guaranteed, long msgId, SubjectPosition position, long millis) {
    int sizeBytes() {
        return topic.length() + String.valueOf(number).length();
    }
}
