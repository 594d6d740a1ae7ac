package io.reprise.broker.web.proxy;

import io.reprise.broker.model.access.AddressRange;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The proxies whose {@code X-Forwarded-For} header is believed. Never performs a DNS lookup. */
public record TrustedProxies(List<AddressRange> ranges) {
    public static final String NAME = "reprise.web.trustedProxies";

    private static final Pattern ADDRESS = Pattern.compile(
            "((?:\\d+\\.){3}\\d+)(?::\\d+)?|\\[([\\p{XDigit}:.]+)](?::\\d+)?|(\\p{XDigit}*:[\\p{XDigit}:.]+)(?:%.+)?");

    /** @throws BrokerException {@code INVALID_PARAMETER} if an entry of the property {@link #NAME} is not an address or a range */
    public static TrustedProxies read(Map<?, ?> properties) {
        String list = Objects.toString(properties.get(NAME), "");
        try {
            return new TrustedProxies(
                    entries(list).stream().map(AddressRange::of).toList());
        } catch (BrokerException invalid) {
            throw new BrokerException(ErrorCode.INVALID_PARAMETER, NAME + ": " + invalid.getMessage(), invalid);
        }
    }

    /**
     * Returns the client's address. Each proxy appends the address of its own peer, so the header is read from its end, and only as far as
     * trusted proxies wrote it.
     *
     * @throws BrokerException {@code INVALID_PARAMETER} if such a proxy wrote something else than an address
     */
    public InetAddress client(InetAddress peer, String forwardedFor) {
        List<String> hops = entries(forwardedFor);
        InetAddress client = peer;
        for (int hop = hops.size() - 1; hop >= 0 && isTrusted(client); hop--) {
            client = parse(hops.get(hop));
        }
        return client;
    }

    private boolean isTrusted(InetAddress address) {
        return ranges.stream().anyMatch(range -> range.contains(address.getHostAddress()));
    }

    private static List<String> entries(String list) {
        return Stream.of(list.split("[,\\s]+"))
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    private static InetAddress parse(String hop) {
        Matcher parts = ADDRESS.matcher(hop);
        try {
            return InetAddress.getByAddress(AddressRange.of(parts.matches() ? parts.replaceFirst("$1$2$3") : "")
                    .start());
        } catch (BrokerException | UnknownHostException invalid) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER, "X-Forwarded-For", "'" + hop + "'", "an IP address");
        }
    }
}
