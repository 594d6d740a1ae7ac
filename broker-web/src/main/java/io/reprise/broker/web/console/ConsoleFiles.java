package io.reprise.broker.web.console;

import jakarta.servlet.ServletContext;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;

/** Reads the console's own files and the WebJar libraries that it uses into memory. */
final class ConsoleFiles {
    private static final String ROOT = "/console";

    private ConsoleFiles() {}

    /** Returns each file's content by its path below the console, such as {@code /main.js}. */
    static Map<String, byte[]> load(ServletContext context) throws IOException {
        Map<String, byte[]> files = new HashMap<>();
        addDirectory(context, ROOT + "/", files);
        files.put("/lib/preact.js", library("preact", "dist/preact.module.js"));
        files.put("/lib/hooks.js", library("preact", "hooks/dist/hooks.module.js"));
        files.put("/lib/uplot.js", library("uplot", "dist/uPlot.esm.js"));
        files.put("/lib/uplot.css", library("uplot", "dist/uPlot.min.css"));
        return files;
    }

    private static void addDirectory(ServletContext context, String directory, Map<String, byte[]> files)
            throws IOException {
        for (String path : context.getResourcePaths(directory)) {
            if (path.endsWith("/")) {
                addDirectory(context, path, files);
            } else {
                try (InputStream file = context.getResourceAsStream(path)) {
                    files.put(path.substring(ROOT.length()), file.readAllBytes());
                }
            }
        }
    }

    private static byte[] library(String name, String path) throws IOException {
        Properties pom = new Properties();
        try (InputStream file = open("/META-INF/maven/org.webjars.npm/" + name + "/pom.properties")) {
            pom.load(file);
        }
        try (InputStream file =
                open("/META-INF/resources/webjars/" + name + "/" + pom.getProperty("version") + "/" + path)) {
            return file.readAllBytes();
        }
    }

    private static InputStream open(String resource) {
        return Objects.requireNonNull(ConsoleFiles.class.getResourceAsStream(resource), resource + " is not packaged");
    }
}
