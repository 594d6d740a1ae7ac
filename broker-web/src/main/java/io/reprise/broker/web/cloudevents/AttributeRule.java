package io.reprise.broker.web.cloudevents;

import io.reprise.broker.model.message.MessageText;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the attributes of a CloudEvent [CloudEvents 1.0.2 §3]. Stateless. */
final class AttributeRule {
    static final String ALLOWED_NAMES = "names of a–z and 0–9, except 'data'";

    private static final Pattern NAME = Pattern.compile("[a-z0-9]{1,100}");
    private static final Pattern TIME =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\d[Tt]\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?([Zz]|[+-]\\d\\d:\\d\\d)");

    private AttributeRule() {}

    /** Returns a description of the allowed names or values if the attribute is invalid, and otherwise empty. */
    static Optional<String> findViolation(String name, String value) {
        if (!NAME.matcher(name).matches() || name.equals("data")) {
            return Optional.of(ALLOWED_NAMES);
        }
        if (value.chars().anyMatch(Character::isISOControl) || !MessageText.isWellFormed(value)) {
            return Optional.of("text without control characters");
        }
        return findAttributeSpecificViolation(name, value);
    }

    private static Optional<String> findAttributeSpecificViolation(String name, String value) {
        return switch (name) {
            case CloudEvent.SPEC_VERSION -> violationUnless(value.equals("1.0"), "1.0");
            case "id", "type", "subject" -> violationUnless(!value.isEmpty(), "text that is not empty");
            case "source" ->
                violationUnless(!value.isEmpty() && isUri(value, false), "a URI-reference that is not empty");
            case "dataschema" -> violationUnless(isUri(value, true), "an absolute URI");
            case "time" ->
                violationUnless(
                        isTime(value),
                        "an RFC 3339 time such as 2026-11-30T10:00:00Z, with at most 9 fractional digits");
            default -> Optional.empty();
        };
    }

    private static Optional<String> violationUnless(boolean valid, String allowed) {
        return valid ? Optional.empty() : Optional.of(allowed);
    }

    private static boolean isUri(String value, boolean absolute) {
        try {
            return new URI(value).isAbsolute() || !absolute;
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    private static boolean isTime(String value) {
        try {
            return TIME.matcher(value).matches()
                    && OffsetDateTime.parse(value.toUpperCase(Locale.ROOT)).getYear() >= 0;
        } catch (DateTimeException noSuchTime) {
            return false;
        }
    }
}
