package io.reprise.broker.it.bench;

import jakarta.jms.DeliveryMode;

/** What a row sends. With one message per commit, sends are not transacted. */
record Traffic(
        String destination, int senders, int messagesPerCommit, Content content, int bodyBytes, int deliveryMode) {
    static Traffic to(String destination, int senders) {
        return new Traffic(destination, senders, 1, Content.ZEROS, Sender.BODY_BYTES, DeliveryMode.PERSISTENT);
    }

    static Traffic to(BenchBean bean) {
        return to(bean.queue(), bean.senders());
    }

    Traffic inTransactions() {
        return new Traffic(destination, senders, 100, content, bodyBytes, deliveryMode);
    }

    Traffic withBody(int bytes) {
        return withBody(content, bytes);
    }

    Traffic withBody(Content newContent, int bytes) {
        return new Traffic(destination, senders, messagesPerCommit, newContent, bytes, deliveryMode);
    }

    Traffic nonPersistent() {
        return new Traffic(destination, senders, messagesPerCommit, content, bodyBytes, DeliveryMode.NON_PERSISTENT);
    }

    /** The parameters of {@link MeasuringServlet}. */
    String query() {
        return "destination=" + destination + "&threads=" + senders + "&messages=" + messagesPerCommit + "&bytes="
                + bodyBytes + "&content=" + content + "&deliveryMode=" + deliveryMode;
    }
}
