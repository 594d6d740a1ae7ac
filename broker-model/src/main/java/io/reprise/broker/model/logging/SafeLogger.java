package io.reprise.broker.model.logging;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A logger that escapes control characters in messages, parameters and exceptions. Clients choose names and topics, and must not be able to
 * forge log lines or send escape codes to an operator's terminal.
 */
public final class SafeLogger implements System.Logger {
    private static final Pattern CONTROL =
            Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    private final System.Logger target;

    private SafeLogger(System.Logger target) {
        this.target = target;
    }

    public static System.Logger of(Class<?> source) {
        return of(source.getName());
    }

    public static System.Logger of(String category) {
        return new SafeLogger(System.getLogger(category));
    }

    @Override
    public String getName() {
        return target.getName();
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level);
    }

    @Override
    public void log(
            Level level, @Nullable ResourceBundle bundle, @Nullable String message, @Nullable Throwable thrown) {
        if (isLoggable(level)) {
            target.log(level, bundle, escape(message), thrown == null ? null : escape(thrown, new IdentityHashMap<>()));
        }
    }

    @Override
    public void log(
            Level level,
            @Nullable ResourceBundle bundle,
            @Nullable String format,
            @Nullable Object @Nullable ... parameters) {
        if (isLoggable(level)) {
            target.log(
                    level,
                    bundle,
                    escape(format),
                    parameters == null
                            ? null
                            : Arrays.stream(parameters)
                                    .map(each -> each instanceof Number ? each : escape(each))
                                    .toArray());
        }
    }

    private static String escape(@Nullable Object value) {
        return CONTROL.matcher(String.valueOf(value))
                .replaceAll(match -> Matcher.quoteReplacement(
                        switch (match.group()) {
                            case "\n" -> "\\n";
                            case "\r" -> "\\r";
                            case "\t" -> "\\t";
                            default ->
                                "\\u" + HexFormat.of().toHexDigits(match.group().charAt(0));
                        }));
    }

    /** Returns the exception itself unless it, a cause or a suppressed exception needs escaping. */
    private static Throwable escape(Throwable thrown, IdentityHashMap<Throwable, Boolean> seen) {
        String text = escape(thrown);
        if (seen.put(thrown, true) != null) {
            return new Escaped(text, null, thrown);
        }
        Throwable cause = thrown.getCause() == null ? null : escape(thrown.getCause(), seen);
        List<Throwable> suppressed = Arrays.stream(thrown.getSuppressed())
                .map(each -> escape(each, seen))
                .toList();
        if (text.equals(thrown.toString())
                && !(cause instanceof Escaped)
                && suppressed.stream().noneMatch(Escaped.class::isInstance)) {
            return thrown;
        }
        Throwable copy = new Escaped(text, cause, thrown);
        suppressed.forEach(copy::addSuppressed);
        return copy;
    }

    /** Has the original's stack trace, and its class name in the message. */
    private static final class Escaped extends Exception {
        private static final long serialVersionUID = 1L;

        Escaped(String text, @Nullable Throwable cause, Throwable original) {
            super(text, cause);
            setStackTrace(original.getStackTrace());
        }
    }
}
