package io.reprise.broker.engine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FullLogSimulationTest {
    @Test
    void aReplayWhoseConsumerKeepsUpCompletes() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/>"),
                new ReplaySteps.ReplayFullLog(
                        "a",
                        IntStream.rangeClosed(1, ReplaySteps.ReplayFullLog.SENDS)
                                .boxed()
                                .toList()),
                new FinalDrain());

        assertThat(Simulation.run(Trace.of(0, Trace.Mode.SINGLE, steps)).map(Failure::violation))
                .isEmpty();
    }

    @Test
    void aTrimmedStartIsRefusedAfterAKill() {
        List<Step> steps = List.of(
                new EndpointSteps.Create("a", EndpointSteps.Type.SHARED, "t/>"),
                new ReplaySteps.ReplayFullLog(
                        "none",
                        IntStream.rangeClosed(1, ReplaySteps.ReplayFullLog.SENDS)
                                .boxed()
                                .toList()),
                new Inject(Deployment.Fault.CRASH, 0),
                new ReplayFromTime("a", 0, 0, false),
                new ReplayFromTime("a", 0, 0, true),
                new Inject(Deployment.Fault.CRASH, 0),
                new FinalDrain());

        assertThat(Simulation.run(Trace.of(0, Trace.Mode.SINGLE, steps)).map(Failure::violation))
                .isEmpty();
    }
}
