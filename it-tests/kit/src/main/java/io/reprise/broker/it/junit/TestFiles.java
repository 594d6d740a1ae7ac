package io.reprise.broker.it.junit;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the files that a test names. A test in the server gets the same ones, because the server runs on the same machine.
 *
 * @param searchPath the folders of the test's class path, and then its working directory
 */
record TestFiles(String searchPath) {
    /** The system property that passes the search path to the server. */
    static final String PROPERTY = "reprise.test.files";

    private static final int MAX_BYTES = 32_000_000;

    /** Surefire may hide the real class path in the manifest of a jar. */
    static String classPath() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }

    static TestFiles ofThisJvm() {
        return new TestFiles(Stream.concat(folders(classPath()), Stream.of(Path.of("")))
                .map(folder -> folder.toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator)));
    }

    private static Stream<Path> folders(String path) {
        return Arrays.stream(path.split(File.pathSeparator))
                .map(File::new)
                .filter(File::isDirectory)
                .map(File::toPath);
    }

    /** Reads a resource, or else a file. */
    byte[] read(String name) {
        try (InputStream in = open(name)) {
            byte[] content = in.readNBytes(MAX_BYTES + 1);
            if (content.length > MAX_BYTES) {
                throw new IllegalArgumentException(name + " is larger than " + MAX_BYTES + " B. Split it");
            }
            return content;
        } catch (IOException failure) {
            throw new UncheckedIOException("Cannot read " + name + ": " + failure, failure);
        }
    }

    private InputStream open(String name) throws IOException {
        String relative = name.startsWith("/") ? name.substring(1) : name;
        InputStream resource = Thread.currentThread().getContextClassLoader().getResourceAsStream(relative);
        if (resource != null) {
            return resource;
        }
        return Files.newInputStream(folders(searchPath)
                .flatMap(folder -> Stream.of(folder.resolve(name), folder.resolve(relative)))
                .filter(Files::isRegularFile)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "There is no file " + name + " on the test's class path or in its working directory")));
    }
}
