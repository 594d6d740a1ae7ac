package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.topic.TopicName;
import java.util.Arrays;
import java.util.stream.Stream;

/**
 * A message that a step sends.
 *
 * @param number unique in a trace; it is also the publisher sequence
 * @param key the group and partition key, which selectors also read
 * @param keyUse what else the key is used for
 */
record Send(
        int number,
        String topic,
        int key,
        int priority,
        int ttlMillis,
        int delayMillis,
        int bodyBytes,
        boolean retained,
        DeliveryMode mode,
        KeyUse keyUse) {
    enum KeyUse {
        NONE,
        LAST_VALUE,
        SCHEDULE
    }

    static final String LAST_VALUE_KEY = "value";
    static final String LOGGED_TOPICS = "t/>";
    static final int KEYS = 3;

    static final String NUMBER = "n";
    static final String PUBLISHER_ID = "simulation";

    static Send draw(RandomChoices choices) {
        String topic = choices.sometimes("queue sends", 15)
                ? TopicName.QUEUE_PREFIX + choices.pick("a", "b")
                : choices.pick("t/0", "t/0", "t/1");
        int number = choices.nextNumber();
        boolean streamed = topic.startsWith(TopicName.QUEUE_PREFIX) && number % 3 == 0;
        // A streamed value is replaced only if no session has claimed it, which the ledger cannot know.
        KeyUse keyUse = choices.sometimes("schedule keys", 30)
                ? KeyUse.SCHEDULE
                : choices.percent(60) && !streamed ? KeyUse.LAST_VALUE : KeyUse.NONE;
        boolean delayed = keyUse == KeyUse.SCHEDULE ? choices.percent(80) : choices.sometimes("delivery times", 20);
        return new Send(
                number,
                topic,
                choices.below(KEYS),
                choices.sometimes("priorities", 40) ? choices.pick(1, 7) : Message.DEFAULT_PRIORITY,
                choices.sometimes("time to live", 25) ? choices.pick(500, 2_000, 10_000) : 0,
                delayed ? choices.pick(500, 3_000, 20_000) : 0,
                Math.max(
                        streamed ? LargeBody.CHUNK_BYTES + 50_000 : 0,
                        choices.sometimes("large bodies", 40) ? choices.pick(2_000, 100_000, 200_000, 400_000) : 8),
                choices.sometimes("retained", 40),
                DeliveryMode.PERSISTENT,
                keyUse);
    }

    Send nonPersistent() {
        return new Send(
                number,
                topic,
                key,
                priority,
                ttlMillis,
                delayMillis,
                bodyBytes,
                retained,
                DeliveryMode.NON_PERSISTENT,
                keyUse);
    }

    Send toSubject(String subject, boolean direct) {
        return direct
                ? new Send(
                        number,
                        subject,
                        key,
                        priority,
                        ttlMillis,
                        delayMillis,
                        8,
                        retained,
                        DeliveryMode.DIRECT,
                        keyUse == KeyUse.SCHEDULE ? KeyUse.NONE : keyUse)
                : new Send(number, subject, key, priority, ttlMillis, delayMillis, bodyBytes, retained, mode, keyUse);
    }

    boolean isDirect() {
        return mode == DeliveryMode.DIRECT;
    }

    boolean isDmqEligible() {
        return number % 4 != 0;
    }

    static Send plain(int number) {
        return plain(number, 8);
    }

    static Send plain(int number, int bodyBytes) {
        return new Send(
                number,
                "t/0",
                0,
                Message.DEFAULT_PRIORITY,
                0,
                0,
                bodyBytes,
                false,
                DeliveryMode.PERSISTENT,
                KeyUse.NONE);
    }

    /** Returns an upper bound on what quotas count for the messages, which includes properties and topics. */
    static long totalBytes(Stream<Send> sends) {
        return sends.mapToLong(send -> send.bodyBytes + 200).sum();
    }

    /** Returns a message that no endpoint, subscriber or replay log takes. */
    static MessageBuilder unrouted() {
        return Message.to(TopicName.of("unrouted"));
    }

    static int numberOf(Message message) {
        return (Integer) message.properties().get(NUMBER);
    }

    MessageBuilder message(long nowMillis) {
        MessageBuilder builder = Message.to(TopicName.of(topic));
        if (keyUse != KeyUse.NONE) {
            builder.property(keyUse == KeyUse.SCHEDULE ? KeyProperties.SCHEDULE_KEY : LAST_VALUE_KEY, key);
        }
        return builder.publisher(new PublisherStamp(PUBLISHER_ID, number))
                .property(NUMBER, number)
                .property("k", key)
                .property("JMSXGroupID", "k" + key)
                .correlationId("k" + key)
                .deliveryMode(mode)
                .priority(priority)
                .ttlMillis(ttlMillis)
                .deliveryTimeMillis(deliveryTimeMillis(nowMillis))
                .retained(retained)
                .dmqEligible(isDmqEligible())
                .bytes(body());
    }

    /** Returns the message. A body of several chunks has the form of a forwarded one, which the broker streams. */
    Message build(long nowMillis) {
        Message message = message(nowMillis).build();
        if (bodyBytes <= LargeBody.CHUNK_BYTES) {
            return message;
        }
        return message.withBody(LargeMessages.asReceived(message.body()));
    }

    long deliveryTimeMillis(long nowMillis) {
        return delayMillis == 0 ? 0 : nowMillis + delayMillis;
    }

    byte[] body() {
        byte[] body = new byte[bodyBytes];
        Arrays.fill(body, (byte) number);
        return body;
    }

    @Override
    public String toString() {
        return "#" + number + " " + topic + " k" + key
                + (priority == Message.DEFAULT_PRIORITY ? "" : " priority=" + priority)
                + (ttlMillis == 0 ? "" : " ttl=" + ttlMillis)
                + (delayMillis == 0 ? "" : " delay=" + delayMillis)
                + (bodyBytes < 100 ? "" : " bytes=" + bodyBytes)
                + (retained ? " retained" : "") + (keyUse == KeyUse.NONE ? "" : " " + keyUse)
                + (mode == DeliveryMode.PERSISTENT ? "" : " " + mode);
    }
}
