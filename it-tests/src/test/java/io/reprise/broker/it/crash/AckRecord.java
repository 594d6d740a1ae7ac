package io.reprise.broker.it.crash;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Records each of one publisher's messages as a line before it is sent, and as another when its outcome is known. A line has
 * reached the operating system when the call returns, so it survives a kill of this process.
 */
final class AckRecord implements AutoCloseable {

    private static final String SUFFIX = ".acks";
    /** The length of {@code a 0000001} and the newline. */
    private static final int LINE_BYTES = 10;

    private final FileChannel file;

    private AckRecord(FileChannel file) {
        this.file = file;
    }

    static AckRecord open(String publisher) throws IOException {
        return new AckRecord(FileChannel.open(
                path(publisher), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE, StandardOpenOption.APPEND));
    }

    /** Records that the broker confirmed the messages as stored. */
    void acknowledged(int first, int last) throws IOException {
        write('a', first, last);
    }

    /** Records that the messages are about to be sent. Their outcome is unknown unless a later line gives it. */
    void sending(int first, int last) throws IOException {
        write('u', first, last);
    }

    /** Records that the transaction manager rolled the messages back. */
    void rolledBack(int first, int last) throws IOException {
        write('r', first, last);
    }

    private void write(char outcome, int first, int last) throws IOException {
        StringBuilder lines = new StringBuilder();
        for (int number = first; number <= last; number++) {
            lines.append(String.format(Locale.ROOT, "%c %07d%n", outcome, number));
        }
        ByteBuffer bytes = ByteBuffer.wrap(lines.toString().getBytes(StandardCharsets.US_ASCII));
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }

    /** Cheap enough to poll during a long run. */
    static long acknowledgedCount(String publisher) throws IOException {
        byte[] lines = Files.exists(path(publisher)) ? Files.readAllBytes(path(publisher)) : new byte[0];
        return IntStream.range(0, lines.length / LINE_BYTES)
                .filter(line -> lines[line * LINE_BYTES] == 'a')
                .count();
    }

    /** The numbers of a publisher's messages, by outcome. */
    record SendOutcomes(Set<Integer> acknowledged, Set<Integer> unknown, Set<Integer> rolledBack) {}

    /** Reads a publisher's record, and ignores a line that a kill truncated. */
    static SendOutcomes read(String publisher) throws IOException {
        SendOutcomes outcomes = new SendOutcomes(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        List<String> lines = Files.exists(path(publisher)) ? Files.readAllLines(path(publisher)) : List.of();
        for (String line : lines) {
            if (line.length() == LINE_BYTES - 1) {
                int number = Integer.parseInt(line.substring(2));
                switch (line.charAt(0)) {
                    case 'a' -> outcomes.acknowledged().add(number);
                    case 'r' -> outcomes.rolledBack().add(number);
                    default -> outcomes.unknown().add(number);
                }
            }
        }
        outcomes.unknown().removeAll(outcomes.acknowledged());
        outcomes.unknown().removeAll(outcomes.rolledBack());
        return outcomes;
    }

    private static Path path(String publisher) {
        return LoadFolder.path().resolve(publisher + SUFFIX);
    }
}
