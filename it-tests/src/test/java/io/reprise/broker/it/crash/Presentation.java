package io.reprise.broker.it.crash;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A delivery to a bean. The bean writes it to a per-thread file before it does anything else. The line has reached the
 * operating system when the call returns, so it survives a kill of this process.
 *
 * @param id the message id
 * @param count the {@code JMSXDeliveryCount}
 * @param millis the time of the delivery, in epoch milliseconds
 */
record Presentation(String id, int count, long millis) {

    private static final ThreadLocal<FileChannel> FILE = ThreadLocal.withInitial(Presentation::open);

    /** The deliveries that one thread of one process recorded, in order. */
    record ThreadLines(long pid, List<Presentation> lines) {}

    static void record(Message message) throws JMSException {
        Presentation presentation = new Presentation(
                message.getJMSMessageID(), message.getIntProperty("JMSXDeliveryCount"), System.currentTimeMillis());
        ByteBuffer line =
                ByteBuffer.wrap((presentation.id + " " + presentation.count + " " + presentation.millis + "\n")
                        .getBytes(StandardCharsets.UTF_8));
        try {
            while (line.hasRemaining()) {
                FILE.get().write(line);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static FileChannel open() {
        String name =
                ProcessHandle.current().pid() + "-" + Thread.currentThread().getId();
        try {
            Files.createDirectories(LoadFolder.presented());
            return FileChannel.open(
                    LoadFolder.presented().resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Reads the records of all threads of all processes. */
    static List<ThreadLines> read() throws IOException {
        List<ThreadLines> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(LoadFolder.presented())) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                long pid = Long.parseLong(name.substring(0, name.indexOf('-')));
                all.add(new ThreadLines(pid, lines(Files.readString(file))));
            }
        }
        return all;
    }

    /** Parses the lines, and ignores one that a kill truncated. */
    private static List<Presentation> lines(String text) {
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" "))
                .map(words -> new Presentation(words[0], Integer.parseInt(words[1]), Long.parseLong(words[2])))
                .toList();
    }
}
