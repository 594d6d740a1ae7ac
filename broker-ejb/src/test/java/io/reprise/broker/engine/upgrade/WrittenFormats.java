package io.reprise.broker.engine.upgrade;

import io.reprise.broker.model.format.FormatLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes the formats that have no declaration, from the sources of all modules: the sequence of writes in each hand-written codec, and
 * the text of each stored procedure. Methods and classes with the {@code @SinceLevel} of a higher level are left out.
 */
final class WrittenFormats {

    private static final List<String> MODULES = List.of("broker-model", "broker-ejb", "broker-rar", "broker-web");

    /** A declaration with a body and at least the given level, up to the closing brace at the same indentation. */
    private static final String NEWER = "(?ms)^( *)@SinceLevel\\([%d-9]\\)$[^;{]*\\{$.*?^\\1}";

    /** Every match of {@link #CODEC} contains one of these, which are much faster to find. */
    private static final List<String> CODEC_MARKERS =
            List.of("WireWriter", "Codec", "Command.", "Notice.", "BodyRequest.");

    private static final Pattern CODEC =
            Pattern.compile("WireWriter|ValueCodec|\\bCodecs\\.|\\b(Command|Notice|BodyRequest)\\.[A-Z]");
    private static final Pattern WRITE = Pattern.compile(
            "(?:\\.|::)write(Byte|VarLong|VarInt|Signed|Long|Int|Bytes|Raw|String|Text)\\b(?:\\(([A-Z_0-9]+)\\))?"
                    + "|\\b([A-Z_]{3,})\\s*(?:\\.at\\([\\w.()]*?\\)\\s*)?\\.(write|writeNullable|encode)\\(");
    private static final Pattern PROCEDURE = Pattern.compile("(?s)CREATE OR REPLACE PROCEDURE (.*?)\"\"\"");

    private WrittenFormats() {}

    static Set<String> describe(FormatLevel level) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (String module : MODULES) {
            try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    lines.addAll(describe(
                            file.getFileName().toString().replace(".java", ""), Files.readString(file), level));
                }
            }
        }
        return lines;
    }

    static List<String> describe(String name, String source, FormatLevel level) {
        String released =
                source.contains("@SinceLevel") ? source.replaceAll(NEWER.formatted(level.number() + 1), "") : source;
        List<String> lines = new ArrayList<>();
        if (CODEC_MARKERS.stream().anyMatch(released::contains)
                && CODEC.matcher(released).find()
                && WRITE.matcher(released).find()) {
            lines.add("bytes " + name + ": "
                    + WRITE.matcher(released)
                            .results()
                            .map(call -> describe(call, released))
                            .collect(Collectors.joining(" ")));
        }
        PROCEDURE
                .matcher(released)
                .results()
                .forEach(text -> lines.add("procedure " + text.group(1).replace("\n", "\\n")));
        return lines;
    }

    private static String describe(MatchResult call, String source) {
        if (call.group(1) == null) {
            return call.group(3) + "." + call.group(4);
        }
        if (call.group(2) == null) {
            // Both write the same bytes for well-formed text, and the released levels get no other.
            return call.group(1).equals("Text") ? "String" : call.group(1);
        }
        Matcher constant = Pattern.compile(" int " + call.group(2) + " = (.*);").matcher(source);
        return call.group(1) + "(" + (constant.find() ? constant.group(1) : call.group(2)) + ")";
    }
}
