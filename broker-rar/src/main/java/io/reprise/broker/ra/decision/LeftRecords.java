package io.reprise.broker.ra.decision;

import io.reprise.broker.ra.server.LoggedTransaction;
import io.reprise.broker.ra.server.NarayanaLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The records that transactions have left to recovery. The transaction log bounds it. Thread-safe. */
final class LeftRecords {
    private final NarayanaLog log;

    /**
     * Recovery rewrites a record in place, so the list can miss it and a read can fail for a moment [WILDFLY.md 51].
     * Empty for a record that has never been readable.
     */
    private final Map<String, Optional<LoggedTransaction>> lastRead = new HashMap<>();

    LeftRecords(NarayanaLog log) {
        this.log = log;
    }

    synchronized List<LoggedTransaction> read() throws Exception {
        Set<String> ids = Set.copyOf(log.leftToRecovery());
        for (String known : List.copyOf(lastRead.keySet())) {
            if (!ids.contains(known) && !log.canOpen(known)) {
                lastRead.remove(known);
            }
        }
        for (String id : ids) {
            Optional<LoggedTransaction> last = lastRead.get(id);
            if (last == null) {
                lastRead.put(id, log.read(id));
            } else if (last.isPresent()) {
                lastRead.put(id, log.read(id).or(() -> last));
            }
        }
        return lastRead.values().stream().flatMap(Optional::stream).toList();
    }

    /** Also tries the unreadable records again. Narayana logs a warning for each. */
    synchronized List<LoggedTransaction> readAll() throws Exception {
        lastRead.values().removeIf(Optional::isEmpty);
        return read();
    }
}
