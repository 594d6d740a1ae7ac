package io.reprise.broker.it.bench;

/** The first of a pipeline's three beans. It sends to {@link BenchBean#SECOND_STAGE}. */
public class FirstStageBean extends ForwardingBean {
    public FirstStageBean() {
        super("bench-second_stage");
    }
}
