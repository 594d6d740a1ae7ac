package io.reprise.broker.it.bench;

import jakarta.jms.DeliveryMode;

/** What a row sends. With one message per commit, sends are not transacted. */
record Traffic(String destination, int senders, int messagesPerCommit, int bodyBytes, int deliveryMode) {
    static Traffic to(String destination, int senders) {
        return new Traffic(destination, senders, 1, Sender.BODY_BYTES, DeliveryMode.PERSISTENT);
    }

    static Traffic to(BenchBean bean) {
        return to(bean.queue(), bean.senders());
    }

    Traffic inTransactions() {
        return new Traffic(destination, senders, 100, bodyBytes, deliveryMode);
    }

    Traffic withBody(int bytes) {
        return new Traffic(destination, senders, messagesPerCommit, bytes, deliveryMode);
    }

    Traffic nonPersistent() {
        return new Traffic(destination, senders, messagesPerCommit, bodyBytes, DeliveryMode.NON_PERSISTENT);
    }

    /** The parameters of {@link MeasuringServlet}. */
    String query() {
        return "destination=" + destination + "&threads=" + senders + "&messages=" + messagesPerCommit + "&bytes="
                + bodyBytes + "&deliveryMode=" + deliveryMode;
    }
}
