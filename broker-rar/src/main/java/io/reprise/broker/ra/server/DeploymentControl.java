package io.reprise.broker.ra.server;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stops and starts deployments by name [WILDFLY.md 90]. Those of one call change together, so they may depend on each other. The methods
 * block, and throw a runtime exception if they fail. Thread-safe.
 */
public final class DeploymentControl {
    private static final int MAX_FOLDER_DEPTH = 4;

    private DeploymentControl() {}

    public static void stop(List<String> names) {
        run(names, deployment -> "undeploy");
    }

    /** Redeploys those that run. One that only a deployment scanner knows starts at the next scan, after this has returned. */
    public static void start(List<String> names) {
        for (String name : names) {
            if (find(name).isEmpty()) {
                scannedArchive(name).ifPresent(DeploymentControl::markForDeployment);
            }
        }
        run(names, deployment -> deployment.isTrue("enabled") ? "redeploy" : "deploy");
    }

    /** Whether the server still has the deployment's content. */
    public static boolean exists(String name) {
        return find(name).isPresent() || scannedArchive(name).isPresent();
    }

    private static void run(List<String> names, Function<ManagementResource, String> operation) {
        ManagementResource.runTogether(names.stream()
                .flatMap(name -> find(name).stream())
                .collect(Collectors.toMap(deployment -> deployment, operation)));
    }

    private static Optional<ManagementResource> find(String name) {
        return ManagementResource.ROOT
                .find("deployment=*")
                .filter(deployment -> deployment.name().equals(name))
                .findAny();
    }

    private static Optional<Path> scannedArchive(String name) {
        return ManagementResource.ROOT
                .find("subsystem=deployment-scanner/scanner=*")
                .flatMap(scanner -> scanner.resolvePath().stream())
                .flatMap(folder -> search(folder.toFile(), name, MAX_FOLDER_DEPTH))
                .findFirst();
    }

    /** {@code Files.find} would fail when the scanner deletes a marker meanwhile. */
    private static Stream<Path> search(File folder, String name, int depth) {
        File archive = new File(folder, name);
        if (archive.exists()) {
            return Stream.of(archive.toPath());
        }
        File[] children = depth > 1 ? folder.listFiles(File::isDirectory) : null;
        return Stream.ofNullable(children).flatMap(Stream::of).flatMap(child -> search(child, name, depth - 1));
    }

    private static void markForDeployment(Path archive) {
        try {
            Files.writeString(Path.of(archive + ".dodeploy"), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
