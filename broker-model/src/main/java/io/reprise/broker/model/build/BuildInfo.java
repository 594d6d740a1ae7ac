package io.reprise.broker.model.build;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a build of Reprise. A value that the build could not determine is {@code unknown}.
 *
 * @param version the Maven version
 * @param commit the first 12 digits of the Git commit
 */
public record BuildInfo(String version, String commit) {
    /** How the {@code User-Agent} of the {@code reprise} command begins. */
    public static final String COMMAND_AGENT = "reprise-cli/";

    /** The header in which a broker answers the command with its {@link #majorVersion}. */
    public static final String MAJOR_VERSION_HEADER = "Reprise-Major-Version";

    private static final String UNKNOWN = "unknown";
    private static final Pattern NUMBERS = Pattern.compile("(\\d+)\\.(\\d+)");
    private static final BuildInfo CURRENT = load();

    /** Returns the build that this class belongs to. */
    public static BuildInfo current() {
        return CURRENT;
    }

    /** Maven writes the file; see the pom.xml of broker-model. */
    private static BuildInfo load() {
        try (InputStream file = BuildInfo.class.getResourceAsStream("build.properties")) {
            return read(file == null ? InputStream.nullInputStream() : file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** Reads the {@code build.properties} of any build, and leaves the stream open. */
    public static BuildInfo read(InputStream file) throws IOException {
        Properties values = new Properties();
        values.load(file);
        return of(values);
    }

    /** Takes the first commit that is known: the one given to Maven, or that of the checkout or source archive. */
    static BuildInfo of(Properties values) {
        String version = values.getProperty("version", UNKNOWN);
        for (String source : new String[] {"commit.given", "commit.checkout"}) {
            String commit = values.getProperty(source, "").strip();
            if (commit.matches("\\p{XDigit}{4,}")) {
                return new BuildInfo(version, commit.substring(0, Math.min(commit.length(), 12)));
            }
        }
        return new BuildInfo(version, UNKNOWN);
    }

    /** Returns the first number of the version; 0 if the version is unknown. */
    public int majorVersion() {
        return number(1);
    }

    /** Returns the second number of the version; 0 if the version is unknown. */
    public int minorVersion() {
        return number(2);
    }

    private int number(int position) {
        Matcher numbers = NUMBERS.matcher(version);
        return numbers.lookingAt() ? Integer.parseInt(numbers.group(position)) : 0;
    }

    public String describe() {
        return version + " (commit " + commit + ")";
    }
}
