package io.reprise.broker.model.logging;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats stacks for operators. */
public final class StackFrames {
    /** The JDK, the server with its libraries, JDBC drivers and the broker. */
    private static final Pattern PLATFORM = Pattern.compile("(javax?|jdk|sun|jakarta|kotlin|scala|oracle"
            + "|com\\.(sun|arjuna|fasterxml|google|mysql|microsoft\\.sqlserver)"
            + "|org\\.(jboss(?!\\.as\\.quickstarts)|wildfly|hibernate|apache|eclipse|glassfish|infinispan|springframework|mariadb|postgresql|h2)"
            + "|io\\.(undertow|netty|smallrye|opentelemetry|reprise\\.broker\\.(model|engine|ra|web)))\\.");

    private static final String OMITTED = "...";

    private StackFrames() {}

    /** Returns the top frames, one per line, without the names of class loaders and modules. */
    public static String format(StackTraceElement[] stack, int maxFrames) {
        return Arrays.stream(stack)
                .limit(maxFrames)
                .map(frame -> new StackTraceElement(
                                frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber())
                        .toString())
                .collect(Collectors.joining("\n"));
    }

    /** Like {@link #format}, but ends with the {@link #applicationFrame} if that lies deeper. */
    public static String formatWithApplication(StackTraceElement[] stack, int maxFrames) {
        String top = format(stack, maxFrames);
        return applicationFrame(top).isPresent()
                ? top
                : applicationFrame(format(stack, stack.length))
                        .map(frame -> top + afterGap(frame))
                        .orElse(top);
    }

    /** Returns the top frame that belongs neither to the platform nor to a generated proxy. */
    public static Optional<String> applicationFrame(String frames) {
        return frames.lines()
                .filter(frame -> !frame.isEmpty()
                        && !frame.equals(OMITTED)
                        && !frame.contains("$$")
                        && !PLATFORM.matcher(frame).lookingAt())
                .findFirst();
    }

    /** Returns the top frames that fit into a size in UTF-8. The {@link #applicationFrame} is the last to be cut. */
    public static String shorten(String frames, int maxBytes) {
        String top = firstLines(frames, maxBytes);
        if (top.length() == frames.length() || applicationFrame(top).isPresent()) {
            return top;
        }
        String end = applicationFrame(frames).map(StackFrames::afterGap).orElse("");
        int leftBytes = maxBytes - end.getBytes(StandardCharsets.UTF_8).length;
        return leftBytes < 0 ? top : firstLines(firstLines(top, leftBytes) + end, maxBytes);
    }

    private static String afterGap(String frame) {
        return "\n" + OMITTED + "\n" + frame;
    }

    private static String firstLines(String text, int maxBytes) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        int length = Math.min(bytes.length, maxBytes);
        while (length > 0 && length < bytes.length && bytes[length] != '\n') {
            length--;
        }
        return new String(bytes, 0, length, StandardCharsets.UTF_8);
    }
}
