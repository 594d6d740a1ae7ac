package io.reprise.broker.cli.recovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Parses the rows of the {@code INSERT} statements that {@code mariadb-dump --hex-blob} writes. It keeps only the first columns of one row
 * at a time, without their quotes.
 */
final class DumpRows {

    private final int columns;
    private final Consumer<List<String>> reader;
    private final List<String> row = new ArrayList<>();
    private final StringBuilder value = new StringBuilder();
    private State state = State.BETWEEN_ROWS;

    private enum State {
        BETWEEN_ROWS,
        VALUE,
        QUOTED,
        ESCAPED
    }

    DumpRows(int columns, Consumer<List<String>> reader) {
        this.columns = columns;
        this.reader = reader;
    }

    void accept(byte[] bytes, int length) {
        for (int i = 0; i < length; i++) {
            char next = (char) (bytes[i] & 0xff);
            state = switch (state) {
                case BETWEEN_ROWS -> next == '(' ? State.VALUE : state;
                case VALUE -> readUnquoted(next);
                case QUOTED -> readQuoted(next);
                case ESCAPED -> append(next, State.QUOTED);
            };
        }
    }

    private State readUnquoted(char next) {
        return switch (next) {
            case '\'' -> State.QUOTED;
            case ',' -> endValue();
            case ')' -> endRow();
            default -> append(next, State.VALUE);
        };
    }

    private State readQuoted(char next) {
        return switch (next) {
            case '\'' -> State.VALUE;
            case '\\' -> State.ESCAPED;
            default -> append(next, State.QUOTED);
        };
    }

    private State append(char next, State following) {
        if (row.size() < columns) {
            value.append(next);
        }
        return following;
    }

    private State endValue() {
        if (row.size() < columns) {
            row.add(new String(value.toString().getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8));
        }
        value.setLength(0);
        return State.VALUE;
    }

    private State endRow() {
        endValue();
        if (row.size() == columns) {
            reader.accept(List.copyOf(row));
        }
        row.clear();
        return State.BETWEEN_ROWS;
    }
}
