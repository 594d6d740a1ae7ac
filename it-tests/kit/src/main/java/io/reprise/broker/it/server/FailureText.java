package io.reprise.broker.it.server;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts the cause from a WildFly management failure description, which is a multi-line list of nested services. */
final class FailureText {

    private static final Pattern FAILED_SERVICE =
            Pattern.compile("WFLYCTL0080[^{]*\\{.*?=> \"(.*?)(?<!\\\\)\"", Pattern.DOTALL);
    private static final Pattern CAUSE = Pattern.compile("Caused by: ([^\\r\\n]*)");

    private FailureText() {}

    /** Returns, as one line, the root cause of the first failed service, or the whole description if it names none. */
    static String oneLine(String description) {
        Matcher service = FAILED_SERVICE.matcher(description);
        String relevant = service.find() ? service.group(1) : description;
        Matcher cause = CAUSE.matcher(relevant);
        String reason = relevant;
        while (cause.find()) {
            reason = cause.group(1);
        }
        return reason.strip().replace("\\\"", "\"").replaceAll("\\s*\\R\\s*", " ");
    }
}
