package io.reprise.broker.it.ahead;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One call of a bean. All nodes append the calls for one queue and series to one file, which so has their order and survives a kill.
 *
 * @param number the message's position in its series, from 1
 * @param count the {@code JMSXDeliveryCount}
 */
record Call(int number, int count, long pid, String messageId) {

    static Path file(Path folder, int series, String queue) {
        return folder.resolve(series + "-" + queue);
    }

    void appendTo(Path file) throws IOException {
        Files.writeString(file, number + " " + count + " " + pid + " " + messageId + "\n", CREATE, APPEND);
    }

    /** Ignores a line that is still being written. */
    static List<Call> readAll(Path file) {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", -1))
                    .map(words -> new Call(
                            Integer.parseInt(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2]), words[3]))
                    .toList();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
