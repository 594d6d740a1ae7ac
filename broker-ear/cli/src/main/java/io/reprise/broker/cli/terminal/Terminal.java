package io.reprise.broker.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The standard streams. Results go to standard output; notes and progress go to standard error. */
public final class Terminal {
    private static final int BAR_WIDTH = 30;
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069]");

    private final InputStream in;
    private final OutputStream out;
    private final PrintStream err;
    private final @Nullable User user;
    private boolean progressShown;

    /** The person at the terminal. */
    public interface User {
        /** Returns null at the end of the input. A secret is not echoed. */
        @Nullable
        String answer(String prompt, boolean isSecret);

        static User at(Console console) {
            return (prompt, isSecret) -> isSecret
                    ? Optional.ofNullable(console.readPassword("%s", prompt))
                            .map(String::new)
                            .orElse(null)
                    : console.readLine("%s", prompt);
        }
    }

    /** @param user null if the command does not run in a terminal */
    public Terminal(InputStream in, OutputStream out, OutputStream err, @Nullable User user) {
        this.in = in;
        this.out = out;
        this.err = new PrintStream(err, true, UTF_8);
        this.user = user;
    }

    /** Escapes control characters as in JSON, so that names and payloads cannot control the terminal. */
    public static String escape(String text) {
        return CONTROL.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group().equals("\n")
                                ? "\\n"
                                : "\\u%04x".formatted((int) match.group().charAt(0))));
    }

    public InputStream input() {
        return in;
    }

    /** Reads a file, or standard input if the name is {@code -}. */
    public byte[] read(Path file) {
        try (InputStream content = open(file)) {
            return content.readAllBytes();
        } catch (IOException failure) {
            throw ExitCode.USAGE.failure("Cannot read " + file + ": " + failure.getMessage());
        }
    }

    /** Opens a file, or standard input if the name is {@code -}. */
    public InputStream open(Path file) {
        try {
            return file.toString().equals("-") ? in : Files.newInputStream(file);
        } catch (NoSuchFileException missing) {
            throw ExitCode.USAGE.failure("File " + file + " does not exist.");
        } catch (AccessDeniedException denied) {
            throw ExitCode.USAGE.failure("No permission to read " + file + ".");
        } catch (IOException failure) {
            throw ExitCode.USAGE.failure("Cannot read " + file + ": " + failure.getMessage());
        }
    }

    public void line(String text) {
        write(escape(text) + "\n");
    }

    /** Prints a payload and a line break: unchanged when redirected, and escaped on a terminal. */
    public void payload(String text) {
        write((isInteractive() ? text.lines().map(Terminal::escape).collect(Collectors.joining("\n")) : text) + "\n");
    }

    /** Returns a terminal that prints its results to standard error. */
    public Terminal aside() {
        return new Terminal(in, err, err, user);
    }

    private void write(String text) {
        write(text.getBytes(UTF_8));
    }

    public void write(byte[] bytes) {
        clearProgress();
        try {
            out.write(bytes);
            out.flush();
        } catch (IOException failure) {
            throw ExitCode.FAILED.failure("Cannot write the output: " + failure.getMessage());
        }
    }

    public PrintWriter helpWriter() {
        return new PrintWriter(out, true, UTF_8);
    }

    public synchronized void note(String text) {
        clearProgress();
        err.println(escape(text));
    }

    /** Redraws the progress bar, on a terminal only. */
    public synchronized void progress(long done, long total, String label) {
        if (isInteractive() && total > 0) {
            int percent = (int) Math.max(0, Math.min(100, done * 100 / total));
            int filled = percent * BAR_WIDTH / 100;
            err.printf("\r[%s%s] %3d%% %s\033[K", "#".repeat(filled), "-".repeat(BAR_WIDTH - filled), percent, label);
            progressShown = true;
        }
    }

    private synchronized void clearProgress() {
        if (progressShown) {
            err.print("\r\033[K");
            progressShown = false;
        }
    }

    public boolean isInteractive() {
        return user != null;
    }

    /** Returns the answer, or empty if it is blank or there is no terminal. */
    public Optional<String> ask(String question) {
        return Optional.ofNullable(user)
                .map(person -> person.answer(escape(question) + " ", false))
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }

    public Optional<String> askPassword(String prompt) {
        return Optional.ofNullable(user).map(person -> person.answer(escape(prompt) + ": ", true));
    }
}
