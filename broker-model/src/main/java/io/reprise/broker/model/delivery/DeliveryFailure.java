package io.reprise.broker.model.delivery;

import io.reprise.broker.model.logging.StackFrames;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Why a delivery failed: the exception that a consumer threw, a webhook's answer, or else how the client ended it.
 * It may quote the payload, so it is as private as
 * the payload. The constructor bounds every part, so that the failures of 1,000 messages fit into one log entry.
 *
 * @param exceptionClass the class name, cut to 200 characters; empty if no exception is known
 * @param message the exception's message, or what went wrong with a webhook, cut to 500 characters; empty if there is none
 * @param frames the top of the exception's stack, one frame per line; the exception and its causes share 3,000 bytes
 * @param causes the chain of causes, outermost first; of more than four, the first three and the root cause are kept
 * @param httpStatus the status with which a webhook answered; 0 if there was none
 * @param response the start of a webhook's answer, cut to 500 characters
 */
public record DeliveryFailure(
        String exceptionClass, String message, String frames, List<Cause> causes, int httpStatus, String response) {
    private static final int MAX_CLASS_CHARACTERS = 200;
    private static final int MAX_MESSAGE_CHARACTERS = 500;
    private static final int MAX_CAUSES = 4;
    private static final int MAX_FRAME_BYTES = 3_000;

    /** One exception of the chain. The components are bounded like those of the failure. */
    public record Cause(String exceptionClass, String message, String frames) {
        public Cause {
            exceptionClass = storable(exceptionClass, MAX_CLASS_CHARACTERS);
            message = storable(message, MAX_MESSAGE_CHARACTERS);
        }

        /** Returns the class and the message, as {@link Throwable#toString} does. */
        public String summary() {
            return exceptionClass.isEmpty() || message.isEmpty()
                    ? exceptionClass + message
                    : exceptionClass + ": " + message;
        }
    }

    public DeliveryFailure {
        exceptionClass = storable(exceptionClass, MAX_CLASS_CHARACTERS);
        message = storable(message, MAX_MESSAGE_CHARACTERS);
        response = storable(response, MAX_MESSAGE_CHARACTERS);
        Stream<Cause> kept = causes.size() <= MAX_CAUSES
                ? causes.stream()
                : Stream.concat(causes.stream().limit(MAX_CAUSES - 1), Stream.of(causes.get(causes.size() - 1)));
        int frameBytes = MAX_FRAME_BYTES / (1 + Math.min(causes.size(), MAX_CAUSES));
        frames = StackFrames.shorten(frames, frameBytes);
        causes = kept.map(cause -> new Cause(
                        cause.exceptionClass(), cause.message(), StackFrames.shorten(cause.frames(), frameBytes)))
                .toList();
    }

    /** An exception without causes or a stack trace. */
    public DeliveryFailure(String exceptionClass, String message) {
        this(exceptionClass, message, "", List.of(), 0, "");
    }

    /** @param httpStatus 0 if the webhook did not answer */
    public static DeliveryFailure ofWebhook(String reason, int httpStatus, String response) {
        return new DeliveryFailure("", reason, "", List.of(), httpStatus, response);
    }

    /** Returns the exception itself, followed by its causes. */
    public List<Cause> chain() {
        return Stream.concat(Stream.of(new Cause(exceptionClass, message, frames)), causes.stream())
                .toList();
    }

    /** Returns the innermost cause, or the exception itself if it has none. */
    public Cause rootCause() {
        return chain().get(causes.size());
    }

    /**
     * Returns the application's frame that is closest to the root cause. If no frame is the application's, returns the root cause's top frame.
     * Empty without a stack trace.
     */
    public String thrownAt() {
        List<Cause> chain = chain();
        for (int i = chain.size() - 1; i >= 0; i--) {
            Optional<String> frame = StackFrames.applicationFrame(chain.get(i).frames());
            if (frame.isPresent()) {
                return frame.get();
            }
        }
        return rootCause().frames().lines().findFirst().orElse("");
    }

    /** Returns the exception with its root cause, or a webhook's status with its answer, on one line. */
    public String summary() {
        String text = chain().get(0).summary()
                + (causes.isEmpty() ? "" : "; caused by " + rootCause().summary())
                + (response.isBlank() ? "" : ": " + response);
        return text.replaceAll("\\s+", " ").strip();
    }

    /** Returns the root cause's class, or why a transaction was rolled back. It quotes no payload, and is empty for a webhook. */
    public String kind() {
        return exceptionClass.equals("jakarta.transaction.RollbackException") && !message.isEmpty()
                ? message
                : rootCause().exceptionClass();
    }

    /** Returns the chain in the form of {@link Throwable#printStackTrace}; empty for a webhook. */
    public String stackTrace() {
        return exceptionClass.isEmpty()
                ? ""
                : chain().stream()
                        .map(each -> each.summary()
                                + each.frames()
                                        .lines()
                                        .map(frame -> "\n\tat " + frame)
                                        .collect(Collectors.joining()))
                        .collect(Collectors.joining("\nCaused by: "));
    }

    /** Returns an upper bound on its size in the database. */
    public int maxStoredBytes() {
        int bytes = 16 + 3 * (exceptionClass.length() + message.length() + response.length() + frames.length());
        for (Cause cause : causes) {
            bytes += 6
                    + 3
                            * (cause.exceptionClass().length()
                                    + cause.message().length()
                                    + cause.frames().length());
        }
        return bytes;
    }

    /** The round trip through UTF-8 replaces unpaired surrogates, which cannot be stored. */
    private static String storable(String text, int maxCharacters) {
        String bounded = text.length() > maxCharacters ? text.substring(0, maxCharacters - 1) + "…" : text;
        return new String(bounded.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
