package io.reprise.broker.web.simulation;

/** The Jakarta Messaging clients, with the options that change how they send, acknowledge and reconnect. */
enum JmsLibrary {
    IN_PROCESS,
    ARTEMIS,
    QPID;

    /**
     * @param reconnects whether the library reconnects by itself, and may then repeat a send
     * @param blocksOnSend whether a send that returns is confirmed
     * @param callsBack whether a completion listener is called for the broker's confirmation
     */
    record Options(String url, boolean reconnects, boolean blocksOnSend, boolean callsBack) {}

    Options draw(Dice dice, int port) {
        return switch (this) {
            case IN_PROCESS -> new Options("in-process", false, true, true);
            case ARTEMIS -> artemis(dice, port);
            case QPID -> qpid(dice, port);
        };
    }

    private static Options artemis(Dice dice, int port) {
        boolean reconnects = dice.percent(40);
        boolean blocks = dice.percent(80);
        int confirmationWindow = dice.pick(-1, -1, 1_024, 1 << 20);
        String url = "tcp://127.0.0.1:" + port + "?useEpoll=false&useKQueue=false"
                + (reconnects ? "&reconnectAttempts=20&retryInterval=50&callFailoverTimeout=5000" : "")
                + "&blockOnDurableSend=" + blocks
                + "&blockOnAcknowledge=" + dice.percent(85) + "&confirmationWindowSize=" + confirmationWindow
                + "&consumerWindowSize=" + dice.pick(0, 2_000, 1 << 20, -1)
                + "&producerWindowSize=" + dice.pick(2_000, 1 << 16, -1)
                + "&minLargeMessageSize=" + dice.pick(10_000, 102_400)
                + "&dupsOKBatchSize=" + dice.pick(1, 2_000);
        return new Options(url, reconnects, blocks, confirmationWindow > 0);
    }

    private static Options qpid(Dice dice, int port) {
        boolean reconnects = dice.percent(40);
        boolean blocks = dice.percent(80);
        String server = "amqp://127.0.0.1:" + port
                + "?transport.useEpoll=false&amqp.drainTimeout=8000&amqp.maxFrameSize=" + dice.pick(4_096, 1 << 20);
        String url = (reconnects ? "failover:(" + server + ")?failover.maxReconnectAttempts=5" : server)
                + "&jms.closeTimeout=2000&jms.requestTimeout=8000&jms.sendTimeout=8000" + "&jms.forceAsyncSend="
                + !blocks
                + "&jms.forceAsyncAcks=" + dice.percent(20)
                + "&jms.localMessageExpiry=" + dice.percent(30)
                + "&jms.prefetchPolicy.all=" + dice.pick(0, 1, 10, 1_000);
        return new Options(url, reconnects, blocks, true);
    }
}
