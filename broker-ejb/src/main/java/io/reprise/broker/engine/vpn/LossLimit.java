package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.definition.DataLoss;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.message.Sha256;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Holds an import to the losses that its caller has confirmed, because messages can arrive while a user reads a plan. The caller carries the
 * limit as text, which has a digest and a count for each cause, such as {@code 1f0a77c2.5_9be04d11.any}. Immutable.
 *
 * @param counts by the digest of the cause
 * @param otherwise the count that is accepted for any other cause
 */
record LossLimit(Map<String, Long> counts, long otherwise) {
    private static final long ANY = Long.MAX_VALUE;
    private static final String NO_LOSSES = "none";
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{8})\\.(?:any|(\\d{1,18}))");

    /** Throws {@code INVALID_PARAMETER} if the options have a limit that is not from a plan. */
    static LossLimit of(ImportOptions options) {
        return options.lossLimit().map(LossLimit::parse).orElse(new LossLimit(Map.of(), ANY));
    }

    private static LossLimit parse(String text) {
        Map<String, Long> counts = new TreeMap<>();
        for (String part : text.equals(NO_LOSSES) ? new String[0] : text.split("_", -1)) {
            Matcher entry = ENTRY.matcher(part);
            if (!entry.matches()) {
                throw BrokerException.refused(
                        ErrorCode.INVALID_PARAMETER,
                        "lossLimit",
                        "'" + ErrorText.truncate(text) + "'",
                        "that of a plan");
            }
            counts.put(entry.group(1), entry.group(2) == null ? ANY : Long.parseLong(entry.group(2)));
        }
        return new LossLimit(counts, 0);
    }

    private static String key(DataLoss loss) {
        return Sha256.hex(loss.cause(), 4);
    }

    boolean isExceededBy(DataLoss loss) {
        return loss.count() > counts.getOrDefault(key(loss), otherwise);
    }

    /** Throws {@code VERSION_CONFLICT} if a loss exceeds the limit. */
    void require(List<DataLoss> losses) {
        losses.stream().filter(this::isExceededBy).findFirst().ifPresent(grown -> {
            throw new BrokerException(
                    ErrorCode.VERSION_CONFLICT, "The losses have grown since the plan. " + grown.description());
        });
    }

    private boolean isGrowing(DataLoss loss) {
        return isExceededBy(loss) || counts.getOrDefault(key(loss), 0L) == ANY;
    }

    /** Adds to the description of a loss that {@link #raisedTo} does not limit. */
    DataLoss announce(DataLoss loss) {
        String description = loss.description() + (isGrowing(loss) ? " Whatever else arrives there is lost too." : "");
        return new DataLoss(loss.vpn(), loss.kind(), loss.cause(), loss.count(), description);
    }

    /** Returns the text of the limit that also accepts these losses. */
    String raisedTo(List<DataLoss> losses) {
        Map<String, Long> raised = new TreeMap<>(counts);
        losses.forEach(loss -> raised.merge(key(loss), isGrowing(loss) ? ANY : loss.count(), Math::max));
        return raised.isEmpty()
                ? NO_LOSSES
                : raised.entrySet().stream()
                        .map(entry -> entry.getKey() + "." + (entry.getValue() == ANY ? "any" : entry.getValue()))
                        .collect(Collectors.joining("_"));
    }
}
