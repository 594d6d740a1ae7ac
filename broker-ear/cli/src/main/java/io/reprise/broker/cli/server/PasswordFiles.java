package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps other users from reading the files that hold database passwords. At each change, WildFly creates its configuration file anew,
 * with the permissions of its umask. So the lasting protection is that of the folders.
 *
 * @param warnings gets the reason if a file stays readable
 */
record PasswordFiles(Consumer<String> warnings) {
    private static final Set<PosixFilePermission> OWNER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> OWNER_AND_GROUP = PosixFilePermissions.fromString("rwxrwx---");
    private static final int HEADER_BYTES = 16_384;

    /** Restricts the configuration folder, and each configuration in it, whether it is current, history or a backup. */
    void restrictConfiguration(WildFly wildFly) {
        Path given = wildFly.configuration("");
        if (!Files.isDirectory(given)) {
            return;
        }
        try {
            Path folder = given.toRealPath();
            PosixFileAttributes server = view(folder).readAttributes();
            // A server must write to this folder. If the group may, the server can be running as a member, as on
            // OpenShift.
            boolean byGroup = server.permissions().contains(PosixFilePermission.GROUP_WRITE);
            if (!byGroup) {
                requireServerUser(server.owner(), given.resolveSibling("data"));
            }
            keepOnly(byGroup ? OWNER_AND_GROUP : OWNER, folder);
            try (Stream<Path> all = Files.walk(folder)) {
                all.forEach(file -> restrictCopy(file, server, byGroup));
            }
        } catch (IOException | UncheckedIOException failure) {
            warn(given, failure);
        }
    }

    /** Restricts a file that only its owner needs. */
    void restrict(Path file) {
        try {
            if (Files.isRegularFile(file)) {
                keepOnly(OWNER, file.toRealPath());
            }
        } catch (IOException failure) {
            warn(file, failure);
        }
    }

    /** Another user's server would no longer start. */
    private static void requireServerUser(UserPrincipal owner, Path data) throws IOException {
        UserPrincipal user = Files.exists(data) ? Files.getOwner(data) : owner;
        if (!user.equals(owner) && !user.getName().equals("root")) {
            throw new IOException("it belongs to " + owner.getName() + ", but the server's data to " + user.getName());
        }
    }

    private void restrictCopy(Path file, PosixFileAttributes server, boolean byGroup) {
        try {
            if (!Files.isReadable(file) || !isConfiguration(file)) {
                return;
            }
            if (Files.isSymbolicLink(file)) {
                if (Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ)) {
                    throw new IOException("it is a link to " + file.toRealPath());
                }
                return;
            }
            // A file that was rewritten under sudo belongs to root, and the server could not read it.
            if (!Files.getOwner(file).equals(server.owner())) {
                view(file).setOwner(server.owner());
            }
            if (byGroup && !view(file).readAttributes().group().equals(server.group())) {
                view(file).setGroup(server.group());
            }
            keepOnly(byGroup ? OWNER_AND_GROUP : OWNER, file);
        } catch (NoSuchFileException replaced) {
            // A running server has removed a temporary copy.
        } catch (IOException failure) {
            warn(file, failure);
        }
    }

    private static boolean isConfiguration(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return file.toString().endsWith("_xml_history");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(HEADER_BYTES), ISO_8859_1).contains("urn:jboss:domain:");
        }
    }

    private static void keepOnly(Set<PosixFilePermission> allowed, Path file) throws IOException {
        Set<PosixFilePermission> permissions = view(file).readAttributes().permissions();
        if (permissions.retainAll(allowed)) {
            view(file).setPermissions(permissions);
        }
    }

    private static PosixFileAttributeView view(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class, NOFOLLOW_LINKS);
        if (view == null) {
            throw new IOException("its file system has no POSIX permissions");
        }
        return view;
    }

    private void warn(Path file, Exception cause) {
        warnings.accept("make sure that other users cannot read the passwords in " + file + ". It was not restricted: "
                + cause.getMessage());
    }
}
