package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Splits the output of {@code mariadb-dump --databases} into one stream for each schema, and passes its rows to a {@link DumpPosition}.
 * Every stream gets the dump's header and footer, so that it can be loaded alone. Memory does not depend on the length of a line.
 */
final class DumpSplitter {

    private static final Pattern SCHEMA = Pattern.compile("-- Current Database: `(.+)`\\R");
    private static final Pattern TABLE = Pattern.compile("-- Dumping data for table `(.+)`\\R");
    private static final Pattern ROWS = Pattern.compile("INSERT |REPLACE |\\(");
    private static final Pattern FOOTER =
            Pattern.compile("/\\*!\\d+ SET (TIME_ZONE=@OLD_TIME_ZONE|SQL_MODE=@OLD_SQL_MODE) ");

    private final Map<String, ? extends OutputStream> outputs;
    private final DumpPosition position;
    private final UnaryOperator<String> lastStatement;
    private final Set<String> missing;

    /** A line, or a part of a longer one. */
    private final byte[] piece = new byte[8_192];

    private Collection<? extends OutputStream> targets;
    private String schema = "";
    private @Nullable DumpRows rows;
    private boolean atLineStart = true;
    private boolean lineHasRows;
    private boolean inFooter;

    /** @param lastStatement returns the SQL that a schema's stream gets before the footer */
    DumpSplitter(
            Map<String, ? extends OutputStream> outputsBySchema,
            DumpPosition position,
            UnaryOperator<String> lastStatement) {
        this.lastStatement = lastStatement;
        this.outputs = outputsBySchema;
        this.position = position;
        this.targets = outputs.values();
        this.missing = new TreeSet<>(outputs.keySet());
    }

    /** Reads the whole dump, and returns the schemas that it lacks. */
    Set<String> split(InputStream dump) throws IOException {
        byte[] buffer = new byte[65_536];
        int length = 0;
        for (int read = dump.read(buffer); read >= 0; read = dump.read(buffer)) {
            for (int i = 0; i < read; i++) {
                piece[length++] = buffer[i];
                if (buffer[i] == '\n' || length == piece.length) {
                    pass(length);
                    atLineStart = buffer[i] == '\n';
                    length = 0;
                }
            }
        }
        pass(length);
        return missing;
    }

    private void pass(int length) throws IOException {
        if (atLineStart) {
            beginLine(new String(piece, 0, length, StandardCharsets.UTF_8));
        }
        if (lineHasRows && rows != null) {
            rows.accept(piece, length);
        }
        for (OutputStream target : targets) {
            target.write(piece, 0, length);
        }
    }

    private void beginLine(String start) throws IOException {
        lineHasRows = ROWS.matcher(start).lookingAt();
        Matcher nextSchema = SCHEMA.matcher(start);
        Matcher nextTable = TABLE.matcher(start);
        if (nextSchema.matches()) {
            beginSchema(nextSchema.group(1).replace("``", "`"));
        } else if (nextTable.matches()) {
            rows = position.rowsOf(schema, nextTable.group(1));
        } else if (start.startsWith("UNLOCK TABLES;")) {
            rows = null;
        } else if (FOOTER.matcher(start).lookingAt()) {
            beginFooter();
        }
    }

    private void beginFooter() throws IOException {
        if (!inFooter) {
            for (Map.Entry<String, ? extends OutputStream> output : outputs.entrySet()) {
                output.getValue().write(lastStatement.apply(output.getKey()).getBytes(StandardCharsets.UTF_8));
            }
        }
        inFooter = true;
        targets = outputs.values();
    }

    private void beginSchema(String name) {
        OutputStream output = outputs.get(name);
        if (output == null) {
            throw ExitCode.USAGE.failure("The dump includes schema '" + name + "'. Name each schema with --schema.");
        }
        schema = name;
        targets = List.of(output);
        missing.remove(name);
    }
}
