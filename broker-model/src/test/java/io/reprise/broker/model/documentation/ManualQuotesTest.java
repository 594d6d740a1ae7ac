package io.reprise.broker.model.documentation;

import static io.reprise.broker.model.documentation.ManualLinksTest.MODULES;
import static io.reprise.broker.model.documentation.ManualLinksTest.ROOT;
import static io.reprise.broker.model.documentation.ManualLinksTest.files;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/**
 * Checks that the main code contains each log line and message that the manual quotes. A quotation is text in double
 * quotes, an error text in a JSON example, or inline code that reads as a phrase or starts a log line.
 */
@NullMarked
class ManualQuotesTest {
    /** Messages of other products. {@code ReplicaPromotionTest} waits for this one. */
    private static final List<String> FOREIGN = List.of("has read all relay log");

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```|^    [^\\n]*");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]*)`");
    private static final Pattern DOUBLE_QUOTED = Pattern.compile("\"([^\"]+)\"");
    private static final Pattern JSON_TEXT = Pattern.compile("\"(?:title|detail|description)\": ?\"([^\"]+)\"");
    private static final Pattern MESSAGE =
            Pattern.compile("\\[(alarm|event).*|[A-Z][a-z]+:|(?=.*\\b[a-z]{2})[A-Za-z]+( [A-Za-z'…][\\w'…:,.]*){2,}");
    private static final Pattern NOT_A_MESSAGE = Pattern.compile("(reprise|mvn|npm|DROP|EXECUTE) .*");

    /** Splits a quotation at each value, and where the code appends a VPN's name to a label. */
    private static final Pattern VARIABLE = Pattern.compile("'[^']*'|<\\w+>]?|…|(?= of VPN)");

    private static final Pattern COMMENT_LINE = Pattern.compile("(?m)^ *(/?\\*|//|#).*");
    private static final Pattern CONCATENATION = Pattern.compile("\"\\s*\\+ \"");

    @Test
    void everyQuotedMessageIsInTheMainCode() throws IOException {
        List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md"), ROOT.resolve("CHANGELOG.md")));
        pages.addAll(files(ROOT.resolve("docs"), 1, ".md"));
        pages.addAll(files(ROOT.resolve("docs/reference"), 1, ".md"));
        List<String> quotations = new ArrayList<>();
        for (Path page : pages) {
            quotations.addAll(quotations(Files.readString(page)));
        }
        List<String> sources = mainSources();

        assertThat(quotations).contains("Refused:", "was restored from a backup");
        assertThat(quotations)
                .filteredOn(quotation -> !FOREIGN.contains(quotation))
                .filteredOn(quotation -> sources.stream().noneMatch(source -> writes(source, quotation)))
                .as("quoted in the manual, but written by no source file")
                .isEmpty();
    }

    @Test
    void findsEachKindOfQuotationButNoCommand() {
        assertThat(quotations("""
                        The log says `VPN '…' is from a backup`, or "is lost". Run `reprise queue list` or `x AND y`.
                        ```json
                        {"detail":"queue 'x' is full","code":"full"}
                        ```
                        """)).containsExactly("VPN '…' is from a backup", "is lost", "queue 'x' is full");
    }

    @Test
    void matchesAcrossValuesAndLineBreaksButNotInComments() {
        String source = withoutComments("// is from a backup\nlog(\"VPN ''{0}'' was \"\n    + \"restored\");");

        assertThat(writes(source, "VPN '…' was restored")).isTrue();
        assertThat(writes(source, "VPN '…' is from a backup")).isFalse();
    }

    private static List<String> quotations(String page) {
        String prose = CODE_BLOCK.matcher(page).replaceAll("").replace('\n', ' ');
        return Stream.of(
                        matches(INLINE_CODE, prose)
                                .filter(MESSAGE.asMatchPredicate())
                                .filter(NOT_A_MESSAGE.asMatchPredicate().negate()),
                        matches(DOUBLE_QUOTED, INLINE_CODE.matcher(prose).replaceAll("")),
                        matches(JSON_TEXT, page))
                .flatMap(found -> found)
                .toList();
    }

    private static Stream<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1));
    }

    private static boolean writes(String source, String quotation) {
        return VARIABLE.splitAsStream(quotation).allMatch(part -> source.contains(part.strip()));
    }

    private static List<String> mainSources() throws IOException {
        List<Path> files = new ArrayList<>(files(ROOT.resolve("broker-ear/src/main"), Integer.MAX_VALUE, ".cli"));
        for (String module : MODULES) {
            Path main = ROOT.resolve(module).resolve("src/main");
            if (Files.isDirectory(main)) {
                files.addAll(files(main, Integer.MAX_VALUE, ".java"));
            }
        }
        List<String> sources = new ArrayList<>();
        for (Path file : files) {
            sources.add(withoutComments(Files.readString(file)));
        }
        return sources;
    }

    /** Also joins string literals that were split over several lines. */
    private static String withoutComments(String source) {
        return CONCATENATION
                .matcher(COMMENT_LINE.matcher(source).replaceAll(""))
                .replaceAll("");
    }
}
