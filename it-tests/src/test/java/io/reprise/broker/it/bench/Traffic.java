package io.reprise.broker.it.bench;

/** What a row sends. With one message per commit, sends are not transacted. */
record Traffic(String destination, int senders, int messagesPerCommit, int bodyBytes) {
    static Traffic to(String destination, int senders) {
        return new Traffic(destination, senders, 1, Sender.BODY_BYTES);
    }

    static Traffic to(BenchBean bean) {
        return to(bean.queue(), bean.senders());
    }

    Traffic inTransactions() {
        return new Traffic(destination, senders, 100, bodyBytes);
    }

    Traffic withBody(int bytes) {
        return new Traffic(destination, senders, messagesPerCommit, bytes);
    }

    /** The parameters of {@link MeasuringServlet}. */
    String query() {
        return "destination=" + destination + "&threads=" + senders + "&messages=" + messagesPerCommit + "&bytes="
                + bodyBytes;
    }
}
