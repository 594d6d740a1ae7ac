package io.reprise.broker.web.settings;

import io.reprise.broker.model.access.AddressRange;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The allow list of webhook targets that the server's operator has configured; see docs/webhooks.md. The check uses the
 * address that is actually connected to, so a later DNS change cannot bypass it. Immutable.
 */
public final class AllowedTargets {
    public static final String NAME = "reprise.web.push.allowedTargets";

    public static final AllowedTargets NONE = new AllowedTargets(List.of());

    private static final String SYNTAX =
            "comma-separated hosts, addresses or CIDR ranges, each with an optional port or port "
                    + "range: hooks.example.com:443, 10.1.0.0/16, [fd00::/8]:8000-8999";
    private static final Pattern ENTRY =
            Pattern.compile("(\\[[^\\[\\]]+]|[^:\\[\\]]+)(?::(\\d{1,5})(?:-(\\d{1,5}))?)?");
    private static final Pattern HOST_NAME = Pattern.compile("[a-z0-9_.-]*[a-z_][a-z0-9_.-]*");

    /** The hexadecimal prefixes of IPv4-compatible, mapped, translated, NAT64 and 6to4 addresses, then the IPv4 address. */
    private static final Pattern EMBEDDED_IPV4 =
            Pattern.compile("(?:0{24}|0{20}ffff|0{16}ffff0000|0064ff9b0{16}|2002)(.{8}).*");

    private final List<Entry> entries;

    private AllowedTargets(List<Entry> entries) {
        this.entries = entries;
    }

    /** A host name in lower case with a null {@code range}, or a range with its configured text as {@code host}. */
    private record Entry(@Nullable AddressRange range, String host, int firstPort, int lastPort) {
        boolean allows(String name, InetAddress address, int port) {
            if (port < firstPort || port > lastPort) {
                return false;
            }
            return range == null
                    ? host.equals(name.toLowerCase(Locale.ROOT)) && !isLoopbackOrLinkLocal(unwrapIpv4(address))
                    : range.contains(address.getHostAddress().replaceFirst("%.*", ""))
                            && isExplicitlyCovered(range, unwrapIpv4(address));
        }
    }

    /** A host name entry never allows loopback or link-local addresses, even if the name resolves to one. */
    private static boolean isLoopbackOrLinkLocal(InetAddress address) {
        return address.isLoopbackAddress() || address.isLinkLocalAddress();
    }

    /** Loopback and link-local addresses need a range that starts in their block, so 0.0.0.0/0 excludes them. */
    private static boolean isExplicitlyCovered(AddressRange range, InetAddress address) {
        InetAddress start = unwrapIpv4(address(range.start()));
        return (!address.isLoopbackAddress() || start.isLoopbackAddress())
                && (!address.isLinkLocalAddress() || start.isLinkLocalAddress());
    }

    /** Returns the IPv4 address that an IPv6 address embeds, or else the address itself. */
    private static InetAddress unwrapIpv4(InetAddress address) {
        Matcher embedded = EMBEDDED_IPV4.matcher(HexFormat.of().formatHex(address.getAddress()));
        return !address.isLoopbackAddress() && embedded.matches()
                ? address(HexFormat.of().parseHex(embedded.group(1)))
                : address;
    }

    private static InetAddress address(byte[] bytes) {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Parses the property's value, or throws INVALID_PARAMETER if an entry is invalid. */
    public static AllowedTargets parse(String text) {
        return new AllowedTargets(Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .map(AllowedTargets::entry)
                .toList());
    }

    private static Entry entry(String text) {
        Matcher entry = ENTRY.matcher(text);
        if (!entry.matches()) {
            throw invalidEntry(text);
        }
        String host = entry.group(1).replaceAll("[\\[\\]]", "").toLowerCase(Locale.ROOT);
        int first = entry.group(2) == null ? 1 : Integer.parseInt(entry.group(2));
        int last = entry.group(3) != null ? Integer.parseInt(entry.group(3)) : entry.group(2) == null ? 65_535 : first;
        if (first < 1 || last > 65_535 || first > last) {
            throw invalidEntry(text);
        }
        return new Entry(HOST_NAME.matcher(host).matches() ? null : range(host, text), host, first, last);
    }

    private static AddressRange range(String host, String text) {
        try {
            return AddressRange.of(host);
        } catch (BrokerException invalid) {
            throw invalidEntry(text);
        }
    }

    private static BrokerException invalidEntry(String text) {
        return BrokerException.refused(ErrorCode.INVALID_PARAMETER, NAME, "'" + text + "'", SYNTAX);
    }

    /** Returns whether messages may be posted to a configured host that currently resolves to the address. */
    public boolean allows(String host, InetAddress address, int port) {
        return !unwrapIpv4(address).isAnyLocalAddress()
                && !unwrapIpv4(address).isMulticastAddress()
                && entries.stream().anyMatch(entry -> entry.allows(host, address, port));
    }
}
