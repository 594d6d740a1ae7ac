package io.reprise.broker.engine.live;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A broker in a child process that publishes retained updates at full speed until the test kills it. Each subject has
 * one publisher, which sends increasing numbers. Before continuing, the process appends each publish ({@code P subject
 * number}) and acknowledgement ({@code A subject number}) to a file. It prints a progress line at regular message
 * counts.
 */
final class RetainingProcess implements AutoCloseable {
    static final int SUBJECTS_PER_PUBLISHER = 5;
    private static final int MESSAGES_PER_PROGRESS_LINE = 20;

    private final InteractiveProcess process;

    /** The delivery mode of a publisher thread. */
    enum Publisher {
        GUARANTEED,
        ALSO_GUARANTEED,
        DIRECT,
        MIXED;

        String subject(int number) {
            return "/" + name() + "/" + number;
        }

        boolean sendsDirect(Random random) {
            return this == DIRECT || this == MIXED && random.nextBoolean();
        }
    }

    private RetainingProcess(InteractiveProcess process) {
        this.process = process;
    }

    /** Starts the process. Its message numbers begin above {@code from}. */
    static RetainingProcess start(String url, String user, String password, Path events, int from) throws IOException {
        return new RetainingProcess(
                ChildJvm.start(RetainingProcess.class, url, user, password, events.toString(), Integer.toString(from)));
    }

    /** Waits until the process has printed the given number of progress lines. */
    void await(int times) throws IOException {
        for (int i = 0; i < times; i++) {
            process.nextLine();
        }
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.close();
    }

    // ---- child process ----

    /** Takes the URL, user, password, event file and the number above which messages begin. */
    public static void main(String[] args) throws Exception {
        TestBroker broker = TestBroker.onDatabase(
                args[0],
                args[1],
                args[2],
                TestSettings.defaults("child")
                        .withCheckpointInterval(Duration.ofMillis(20))
                        .withBackgroundTaskInterval(Duration.ofMillis(20))
                        .withSnapshotFlushInterval(Duration.ofMillis(10))
                        .build());
        FileOutputStream events = new FileOutputStream(args[3], true);
        for (Publisher publisher : Publisher.values()) {
            new Thread(() -> publish(broker.vpn, publisher, Integer.parseInt(args[4]), events)).start();
        }
    }

    private static void publish(VpnSpi vpn, Publisher publisher, int from, FileOutputStream events) {
        Random random = new Random(Seeds.seed() + 31L * from + publisher.name().hashCode());
        Map<String, Integer> numbers = new ConcurrentHashMap<>();
        for (int sent = 1; true; sent++) {
            String subject = publisher.subject(random.nextInt(SUBJECTS_PER_PUBLISHER));
            int number = numbers.merge(subject, from + 1, (before, none) -> before + 1);
            boolean direct = publisher.sendsDirect(random);
            write(events, "P " + subject + " " + number);
            Message message = Message.to(TopicName.of(subject))
                    .deliveryMode(direct ? DeliveryMode.DIRECT : DeliveryMode.PERSISTENT)
                    .retained(true)
                    .text(text(subject, number))
                    .build();
            if (direct) {
                vpn.live().publish(message);
            } else if (vpn.commit(WorkUnit.publishing(message)) instanceof Stored) {
                write(events, "A " + subject + " " + number);
            }
            if (publisher == Publisher.GUARANTEED && sent % MESSAGES_PER_PROGRESS_LINE == 0) {
                System.out.println("going on");
                System.out.flush();
            }
        }
    }

    /** Returns a body that repeats the subject and number, so that any part identifies the message. */
    static String text(String subject, int number) {
        return (subject + " " + number + ";").repeat(1 + number % 40);
    }

    /** Writes the line with one system call, so that it survives a kill once the call has returned. */
    private static synchronized void write(FileOutputStream events, String line) {
        try {
            events.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
