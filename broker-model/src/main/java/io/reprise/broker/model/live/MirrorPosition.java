package io.reprise.broker.model.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The last change of the snapshots that a {@link MirrorSubscription} has received. Immutable.
 *
 * @param sequenceId identifies the numbering of the changes, which starts again whenever the VPN opens
 * @param changeNo the change's number
 */
public record MirrorPosition(long sequenceId, long changeNo) {
    private static final String PREFIX = "mirror1:";
    private static final Pattern TEXT = Pattern.compile(PREFIX + "(\\p{XDigit}{1,16})-(\\d{1,18})");

    /** Reads the result of {@link #format}, or throws {@code INVALID_PARAMETER}. */
    public static MirrorPosition parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "position of a mirror",
                    "'" + text + "'",
                    "the position of one of a mirror's events, which starts with " + PREFIX);
        }
        return new MirrorPosition(Long.parseUnsignedLong(parts.group(1), 16), Long.parseLong(parts.group(2)));
    }

    public String format() {
        return PREFIX + Long.toHexString(sequenceId) + "-" + changeNo;
    }
}
