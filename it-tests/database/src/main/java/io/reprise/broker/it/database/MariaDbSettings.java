package io.reprise.broker.it.database;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The settings of an embedded database.
 *
 * @param folder holds the data, log and process id; created if missing, and kept unless {@code temporary}
 * @param temporary whether {@link EmbeddedMariaDb#close} deletes the folder
 * @param port the TCP port on the loopback address, or 0 for a free one
 * @param bufferPoolMb the size of InnoDB's buffer pool in MB (2^20 bytes)
 * @param extraOptions additional options for {@code mariadbd}, such as {@code --log-bin}; if an option is repeated, the
 *     last value applies
 */
public record MariaDbSettings(Path folder, boolean temporary, int port, int bufferPoolMb, List<String> extraOptions) {

    public MariaDbSettings {
        folder = folder.toAbsolutePath();
        extraOptions = List.copyOf(extraOptions);
    }

    /** Returns settings with a free port and a folder that is kept between runs. */
    public static MariaDbSettings kept(Path folder) {
        return new MariaDbSettings(folder, false, 0, 256, List.of());
    }

    /** Returns settings with a free port and a folder that is deleted on close. */
    public static MariaDbSettings temporary(Path folder) {
        return new MariaDbSettings(folder, true, 0, 256, List.of());
    }

    public MariaDbSettings onPort(int chosenPort) {
        return new MariaDbSettings(folder, temporary, chosenPort, bufferPoolMb, extraOptions);
    }

    public MariaDbSettings withBufferPoolMb(int sizeMb) {
        return new MariaDbSettings(folder, temporary, port, sizeMb, extraOptions);
    }

    public MariaDbSettings with(String option) {
        List<String> options = new ArrayList<>(extraOptions);
        options.add(option);
        return new MariaDbSettings(folder, temporary, port, bufferPoolMb, options);
    }
}
