package io.reprise.broker.it.bench;

/** Sends to a pipeline's last bean, {@link BenchBean#DEFAULT}, which counts. */
public class SecondStageBean extends ForwardingBean {
    public SecondStageBean() {
        super("bench-default");
    }
}
