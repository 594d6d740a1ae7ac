package io.reprise.broker.compiler;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import org.jspecify.annotations.Nullable;

/**
 * Gives all compilations with the same processor path the same class loader. By itself, javac creates one per compilation, so the JVM
 * has to load, interpret and optimise Error Prone again each time.
 */
final class ProcessorCachingFileManager extends ForwardingJavaFileManager<StandardJavaFileManager> {
    /** One entry per processor path in the POMs. Its jars must not change during a build. */
    private static final Map<List<Path>, ClassLoader> LOADERS = new ConcurrentHashMap<>();

    ProcessorCachingFileManager(StandardJavaFileManager files) {
        super(files);
    }

    @Override
    public @Nullable ClassLoader getClassLoader(Location location) {
        if (location != StandardLocation.ANNOTATION_PROCESSOR_PATH || !hasLocation(location)) {
            return super.getClassLoader(location);
        }
        List<Path> path = new ArrayList<>();
        fileManager.getLocationAsPaths(location).forEach(path::add);
        return LOADERS.computeIfAbsent(path, unused -> uncloseable(fileManager.getClassLoader(location)));
    }

    /** javac closes a loader after the compilation if it can. */
    private static ClassLoader uncloseable(ClassLoader loader) {
        return new ClassLoader(loader) {};
    }
}
