package io.reprise.broker.cli.migrate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;

/**
 * Visits the files of an archive or an exploded deployment, including those of nested archives.
 *
 * @param wanted matches the {@linkplain Entry#location locations} to visit
 * @param failures takes each part that cannot be read. Unless it throws, the visit goes on with the next part
 */
public record ApplicationFiles(Pattern wanted, Visitor visitor, Consumer<UnreadableInputException> failures) {
    private static final Pattern ARCHIVE = Pattern.compile("(?i).*\\.(ear|war|jar|rar|sar)");
    private static final int MAX_DEPTH = 4;
    private static final int MAX_ENTRY_BYTES = 16 << 20;

    /** Reads one file, and leaves its stream open. */
    public interface Visitor {
        void visit(String location, InputStream content) throws IOException;
    }

    /** @param location the file, followed by the path in each archive, separated by {@code !/} */
    record Entry(String location, byte[] content) {
        static Entry read(String location, InputStream in) throws IOException {
            byte[] content = in.readNBytes(MAX_ENTRY_BYTES + 1);
            if (content.length > MAX_ENTRY_BYTES) {
                throw new UnreadableInputException(location, "it is larger than 16 MiB");
            }
            return new Entry(location, content);
        }
    }

    /** @param name that of the deployment, because the server stores each in a file named {@code content} */
    public void visit(Path path, String name) {
        try {
            if (Files.isDirectory(path)) {
                visitDirectory(path);
            } else if (name.endsWith(".xml")) {
                try (InputStream in = Files.newInputStream(path)) {
                    visitor.visit(path.toString(), in);
                }
            } else {
                visitArchive(path);
            }
        } catch (NoSuchFileException e) {
            failures.accept(new UnreadableInputException(path.toString(), "it does not exist"));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            fail(path.toString(), e);
        }
    }

    private void fail(String location, Exception cause) {
        failures.accept(new UnreadableInputException(
                location, "it is not a readable archive or folder (" + cause.getMessage() + ")"));
    }

    private void visitDirectory(Path folder) throws IOException {
        for (Path file : filesIn(folder)) {
            try (InputStream in = Files.newInputStream(file)) {
                visit(file.toString().replace('\\', '/'), in, 0);
            } catch (IOException e) {
                fail(file.toString(), e);
            }
        }
    }

    private Set<Path> filesIn(Path folder) throws IOException {
        Set<Path> files = new TreeSet<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException cause) {
                fail(file.toString(), cause);
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private void visitArchive(Path file) throws IOException {
        try (ZipFile zip = new ZipFile(file.toFile(), ISO_8859_1)) {
            for (ZipEntry entry :
                    zip.stream().filter(each -> !each.isDirectory()).toList()) {
                try (InputStream in = zip.getInputStream(entry)) {
                    visit(file + "!/" + entry.getName(), in, 1);
                }
            }
        }
    }

    private void visit(String location, InputStream in, int depth) throws IOException {
        if (ARCHIVE.matcher(location).matches() && depth < MAX_DEPTH) {
            try {
                visitNested(location, new BufferedInputStream(in), depth);
            } catch (IOException | IllegalArgumentException e) {
                fail(location, e);
            }
        } else if (wanted.matcher(location).matches()) {
            visitor.visit(location, in);
        }
    }

    private void visitNested(String location, BufferedInputStream in, int depth) throws IOException {
        // A ZipInputStream takes anything else for an empty archive.
        in.mark(2);
        if (in.read() != 'P' || in.read() != 'K') {
            failures.accept(new UnreadableInputException(location, "it is not an archive"));
            return;
        }
        in.reset();
        // Not closed, because that would close the enclosing archive. The charset reads any name that is not marked as
        // UTF-8.
        ZipInputStream nested = new ZipInputStream(in, ISO_8859_1);
        for (ZipEntry entry = nested.getNextEntry(); entry != null; entry = nested.getNextEntry()) {
            visit(location + "!/" + entry.getName(), nested, depth + 1);
        }
    }
}
