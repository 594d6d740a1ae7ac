package io.reprise.broker.it.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the names that have no declaration to ask, from the scripts, descriptors and code of a checkout. */
final class SourceNames {
    private static final Pattern SCRIPT_KEY = Pattern.compile("\\$\\{(reprise\\.[\\w.]+)(?::([^${}]*)})?");

    private static final Pattern ADAPTER_PROPERTY = Pattern.compile("<config-property-name>(\\w+)<[^>]*>\\s*"
            + "<config-property-type>[^>]*>\\s*(?:<config-property-value>([^<]*))?");

    /** System properties outside the tables, environment variables, message properties, HTTP headers and JNDI names. */
    private static final Pattern LITERAL = Pattern.compile(
            "(?:(?<=-D)|(?<![\\w.-]))"
                    + "(?:reprise\\.(?!engine|wire)[\\w.]*\\w|REPRISE_\\w+|JMS_Reprise_\\w+|Reprise-[A-Z][\\w-]*\\w|java:[\\w/]*Reprise\\w+)");

    private SourceNames() {}

    /** Returns the scripts, the keys of {@code reprise.properties} that each reads, and the properties of {@code ra.xml}, with defaults. */
    static Set<String> ofServerSetup(Path checkout) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (Path script : files(checkout.resolve("broker-ear/src/main/server"), ".*\\.cli")) {
            String prefix = "script " + script.getFileName();
            lines.add(prefix);
            for (MatchResult key : matches(SCRIPT_KEY, script)) {
                lines.add(prefix + " reads " + key.group(1));
                // The scripts use these two values to detect a missing key.
                if (key.group(2) != null && !key.group(2).matches("none|unset")) {
                    lines.add(prefix + " reads " + key.group(1) + ", which defaults to " + key.group(2));
                }
            }
        }
        matches(ADAPTER_PROPERTY, checkout.resolve("broker-rar/src/main/rar/META-INF/ra.xml"))
                .forEach(each -> lines.add("adapter-property " + each.group(1) + " defaults to " + each.group(2)));
        return lines;
    }

    static Set<String> inCode(Path checkout) throws IOException {
        Set<String> lines = new TreeSet<>();
        try (Stream<Path> folders = Files.find(checkout, 4, (path, unused) -> path.endsWith("src/main"))) {
            for (Path folder : folders.toList()) {
                lines.addAll(literals(files(folder, ".*(\\.java|\\.cli|\\.xml|/reprise)")));
            }
        }
        return lines;
    }

    /** Returns those of {@link #inCode} that the manual mentions. The others are internal. */
    static Set<String> documented(Path checkout) throws IOException {
        Set<String> lines = inCode(checkout);
        lines.retainAll(literals(files(checkout.resolve("docs"), ".*/docs/(reference/)?[^/]*\\.md")));
        return lines;
    }

    private static Set<String> literals(List<Path> files) throws IOException {
        Set<String> lines = new TreeSet<>();
        for (Path file : files) {
            matches(LITERAL, file).forEach(name -> lines.add("literal " + name.group()));
        }
        return lines;
    }

    private static List<MatchResult> matches(Pattern pattern, Path file) throws IOException {
        return pattern.matcher(Files.readString(file)).results().toList();
    }

    private static List<Path> files(Path folder, String pathPattern) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(
                            file -> Files.isRegularFile(file) && file.toString().matches(pathPattern))
                    .toList();
        }
    }
}
