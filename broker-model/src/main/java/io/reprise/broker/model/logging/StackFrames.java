package io.reprise.broker.model.logging;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Formats stacks for operators. */
public final class StackFrames {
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
}
