package io.reprise.broker.it.bench;

/** A sender that waits when it is too far ahead of the beans. Not thread-safe. */
final class LimitedSender implements Load.Step {
    private final Load.Step sender;
    private final ReceiveCounter received;

    LimitedSender(Load.Step sender, ReceiveCounter received) {
        this.sender = sender;
        this.received = received;
    }

    @Override
    public int run() throws Exception {
        received.beforeSend();
        return sender.run();
    }

    @Override
    public void close() throws Exception {
        sender.close();
    }
}
