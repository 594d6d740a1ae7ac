package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.qpid.jms.JmsTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Apache Qpid Proton for Python. Needs Debian's {@code python3-qpid-proton} and {@code libsasl2-modules}. */
@Tag("system")
class ProtonPythonTest extends AmqpFixture {
    private final List<Process> processes = new ArrayList<>();

    @AfterEach
    void killProcesses() {
        processes.forEach(Process::destroyForcibly);
    }

    private Process subscriber() throws IOException {
        Process process = new ProcessBuilder(
                        "/usr/bin/python3",
                        "src/test/python/durable_subscriber.py",
                        "amqp://127.0.0.1:" + server().port(Protocol.AMQP))
                .redirectErrorStream(true)
                .start();
        processes.add(process);
        return process;
    }

    @Test
    void waitsForAStartingBrokerAndResumesADurableWildcardSubscription() throws IOException {
        suspended.set(true);
        Process first = subscriber();
        until(() -> registry.closedCount(Protocol.AMQP, CloseReason.UNAVAILABLE) > 1 || !first.isAlive());
        suspended.set(false);
        BufferedReader output = first.inputReader(UTF_8);
        assertThat(output.readLine()).isEqualTo("subscribed");

        context().createProducer().send(new JmsTopic("prices/oil"), "live");
        assertThat(output.lines()).containsExactly("live");
        context().createProducer().send(new JmsTopic("prices/gas"), "missed");

        assertThat(subscriber().inputReader(UTF_8).lines()).containsExactly("subscribed", "missed");
    }
}
