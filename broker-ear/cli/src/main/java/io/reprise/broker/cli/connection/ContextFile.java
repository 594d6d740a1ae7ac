package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Terminal;
import io.reprise.broker.cli.terminal.TextFile;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.DidYouMean;
import io.reprise.broker.model.json.StrictJson;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonGenerator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** The user's saved contexts, in a JSON file that only its owner can read. Errors never quote a value, because it may be a secret. */
final class ContextFile {
    private static final String CURRENT = "current";
    private static final String CONTEXTS = "contexts";

    private final Path path;
    private final Map<String, SavedContext> contexts = new TreeMap<>();
    private String current = "";

    private ContextFile(Path path) {
        this.path = path;
    }

    /** Returns empty if the environment names no folder for it. */
    static Optional<Path> locate(Function<String, Optional<String>> environment) {
        return environment
                .apply("REPRISE_CONTEXTS_FILE")
                .map(Path::of)
                .or(() -> environment
                        .apply("XDG_CONFIG_HOME")
                        .or(() -> environment.apply("APPDATA"))
                        .map(Path::of)
                        .or(() -> environment.apply("HOME").map(home -> Path.of(home, ".config")))
                        .map(folder -> folder.resolve("reprise").resolve("contexts.json")));
    }

    /** A missing file has no contexts. */
    static ContextFile read(Path path, Terminal terminal) {
        ContextFile file = new ContextFile(path);
        if (Files.exists(path)) {
            file.load(file.parse(terminal.read(path)));
        }
        return file;
    }

    private JsonObject parse(byte[] content) {
        try {
            return StrictJson.parse(TextFile.decode(path.toString(), content), path.toString());
        } catch (BrokerException malformed) {
            throw ExitCode.USAGE.failure(String.valueOf(malformed.getMessage()));
        }
    }

    private void load(JsonObject document) {
        requireKnown(document, List.of(CURRENT, CONTEXTS), "the file");
        object(document.getOrDefault(CONTEXTS, JsonValue.EMPTY_JSON_OBJECT), "\"contexts\"")
                .forEach((name, value) -> contexts.put(name, context("context '" + name + "'", value)));
        current = text(document, CURRENT, "the file");
    }

    private SavedContext context(String label, JsonValue value) {
        JsonObject fields = object(value, label);
        requireKnown(fields, SavedContext.KEYS, label);
        Map<String, String> values = new LinkedHashMap<>();
        SavedContext.KEYS.forEach(key -> values.put(key, text(fields, key, label)));
        values.values().removeIf(String::isEmpty);
        if (!values.containsKey(SavedContext.URL)) {
            throw invalid(label + " has no \"url\".");
        }
        if (values.containsKey(SavedContext.TOKEN) && values.containsKey(SavedContext.PASSWORD)) {
            throw invalid(label + " has a \"password\" and a \"token\". Remove one.");
        }
        return new SavedContext(values);
    }

    private JsonObject object(JsonValue value, String label) {
        if (value instanceof JsonObject object) {
            return object;
        }
        throw invalid(label + " must be a JSON object.");
    }

    private String text(JsonObject object, String key, String label) {
        JsonValue value = object.getOrDefault(key, JsonValue.NULL);
        if (value instanceof JsonString text) {
            return text.getString();
        }
        if (value.getValueType() != JsonValue.ValueType.NULL) {
            throw invalid("\"" + key + "\" of " + label + " must be in quotation marks.");
        }
        return "";
    }

    private void requireKnown(JsonObject object, List<String> keys, String label) {
        for (String key : object.keySet()) {
            if (!keys.contains(key)) {
                throw invalid(label + " has the unknown key \"" + key + "\"; allowed: " + String.join(", ", keys) + "."
                        + DidYouMean.of(key, keys));
            }
        }
    }

    private CommandFailure invalid(String reason) {
        return ExitCode.USAGE.failure(path + ": " + reason);
    }

    Path path() {
        return path;
    }

    Map<String, SavedContext> contexts() {
        return contexts;
    }

    /** Returns the name of the context that applies by default, or an empty string. */
    String current() {
        return current;
    }

    void setCurrent(String name) {
        current = name;
    }

    SavedContext require(String name) {
        SavedContext context = contexts.get(name);
        if (context == null) {
            throw invalid("there is no context '" + name + "'." + DidYouMean.of(name, contexts.keySet()));
        }
        return context;
    }

    /** Returns a context to connect with. Its secret must not be exposed to other users, nor its URL open to their changes. */
    SavedContext forConnecting(String name) {
        SavedContext context = require(name);
        try {
            PosixFileAttributeView posix = Files.getFileAttributeView(path, PosixFileAttributeView.class);
            String forbidden = context.secretKind().isEmpty() ? "OTHERS_WRITE" : "(GROUP|OTHERS)_(READ|WRITE)";
            if (posix != null
                    && posix.readAttributes().permissions().stream()
                            .anyMatch(each -> each.name().matches(forbidden))) {
                throw invalid("other users have access to this file. Run: chmod 600 " + path);
            }
        } catch (IOException failure) {
            throw invalid("cannot read its permissions: " + failure.getMessage());
        }
        return context;
    }

    /** Replaces the file atomically. A temporary file is created with access for its owner only. */
    void write() {
        Map<String, Object> all = new LinkedHashMap<>();
        contexts.forEach((name, context) -> all.put(name, context.values()));
        JsonObject document = Fields.object(new TreeMap<>(Map.of(CURRENT, current, CONTEXTS, all)));
        try {
            Path target = Files.exists(path) ? path.toRealPath() : path.toAbsolutePath();
            Path folder = target.resolveSibling(".").normalize();
            Path temporary = Files.createTempFile(
                    Files.isDirectory(folder) ? folder : Files.createDirectories(folder), "contexts", ".tmp");
            try {
                try (var writer = Json.createWriterFactory(Map.of(JsonGenerator.PRETTY_PRINTING, true))
                        .createWriter(Files.newBufferedWriter(temporary))) {
                    writer.writeObject(document);
                }
                Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(temporary);
            }
        } catch (IOException | JsonException failure) {
            throw ExitCode.FAILED.failure("Cannot write " + path + ": " + failure);
        }
    }
}
