package io.reprise.broker.engine.store;

import io.reprise.broker.model.logging.SafeLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;

/**
 * The file in which a server notes how far each VPN's log has come: one line per VPN, with its origin, epoch and commit number. The broker
 * works without it, so failures are only logged. Not thread-safe.
 */
final class PositionFile {
    private static final System.Logger LOG = SafeLogger.of(PositionFile.class);

    record Position(long epoch, long commitNo) {}

    private final Path path;
    private Map<Long, Position> written = Map.of();
    private boolean failing;

    PositionFile(Path path) {
        this.path = path.toAbsolutePath();
    }

    /** Returns the positions by origin; none if the file is missing or damaged. */
    Map<Long, Position> read() {
        Map<Long, Position> positions = new HashMap<>();
        try {
            for (String line : Files.readAllLines(path)) {
                String[] fields = line.split(" ", -1);
                if (fields.length != 3) {
                    throw new IOException("a line does not have three numbers");
                }
                positions.put(
                        Long.valueOf(fields[0]), new Position(Long.parseLong(fields[1]), Long.parseLong(fields[2])));
            }
            return positions;
        } catch (NoSuchFileException firstStart) {
            return Map.of();
        } catch (IOException | NumberFormatException e) {
            warn("read", e);
            return Map.of();
        }
    }

    /** Replaces the file in one step, if the positions have changed. */
    void write(Map<Long, Position> positions) {
        if (positions.equals(written)) {
            return;
        }
        StringBuilder text = new StringBuilder();
        positions.forEach(
                (origin, position) -> text.append(origin + " " + position.epoch() + " " + position.commitNo() + "\n"));
        try {
            Path unfinished = Files.writeString(Path.of(path + ".new"), text);
            Files.move(unfinished, path, StandardCopyOption.ATOMIC_MOVE);
            written = positions;
            failing = false;
        } catch (IOException e) {
            if (!failing) {
                warn("write", e);
            }
            failing = true;
        }
    }

    private void warn(String action, Exception cause) {
        LOG.log(
                System.Logger.Level.WARNING,
                "Cannot " + action + " " + path + ", so a restored copy of the database's files may go unnoticed: "
                        + cause);
    }
}
