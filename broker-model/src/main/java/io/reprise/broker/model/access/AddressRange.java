package io.reprise.broker.model.access;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/**
 * An immutable CIDR range, such as {@code 10.1.0.0/16} or {@code fd00::/8}, or a single address. Never performs a DNS
 * lookup.
 */
public record AddressRange(String text, byte[] start, int prefixBits) {
    /** Parses an address or a CIDR range. Throws {@code INVALID_PARAMETER} for any other text. */
    public static AddressRange of(String text) {
        int slash = text.indexOf('/');
        byte[] start = parseAddress(slash < 0 ? text : text.substring(0, slash), text);
        int maxBits = start.length * 8;
        return new AddressRange(
                text, start, slash < 0 ? maxBits : parsePrefixLength(text, text.substring(slash + 1), maxBits));
    }

    private static byte[] parseAddress(String address, String text) {
        // InetAddress looks up anything that is not a valid literal, unless it is in brackets.
        boolean ipv6 = address.matches("[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*");
        if (!ipv6 && !isIpv4(address)) {
            throw invalidRange(text);
        }
        try {
            return InetAddress.getByName(ipv6 ? "[" + address + "]" : address).getAddress();
        } catch (UnknownHostException notAnAddress) {
            throw invalidRange(text);
        }
    }

    /** As in {@link InetAddress}, the last part fills the remaining bytes: 10.1 is 10.0.0.1. */
    static boolean isIpv4(String address) {
        if (address.length() > 15 || !address.matches("([0-9]+\\.){0,3}[0-9]+")) {
            return false;
        }
        long[] parts = Arrays.stream(address.split("\\.", -1))
                .mapToLong(Long::parseLong)
                .toArray();
        int last = parts.length - 1;
        return Arrays.stream(parts, 0, last).allMatch(part -> part < 256) && parts[last] < 1L << (32 - 8 * last);
    }

    private static int parsePrefixLength(String text, String digits, int maxBits) {
        if (!digits.matches("[0-9]{1,3}") || Integer.parseInt(digits) > maxBits) {
            throw invalidRange(text);
        }
        return Integer.parseInt(digits);
    }

    private static BrokerException invalidRange(String text) {
        return BrokerException.refused(
                ErrorCode.INVALID_PARAMETER,
                "address range",
                "'" + text + "'",
                "an IPv4 or IPv6 address, or a CIDR range such as 10.1.0.0/16");
    }

    /** Ignores a scope id, as in {@code fe80::1%eth0}. Returns false for an invalid address. */
    public boolean contains(String address) {
        byte[] addressBytes;
        int scope = address.indexOf('%');
        try {
            addressBytes = parseAddress(scope < 0 ? address : address.substring(0, scope), address);
        } catch (BrokerException invalid) {
            return false;
        }
        return addressBytes.length == start.length && prefix(addressBytes).equals(prefix(start));
    }

    private BigInteger prefix(byte[] address) {
        return new BigInteger(1, address).shiftRight(address.length * 8 - prefixBits);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AddressRange that && prefixBits == that.prefixBits && Arrays.equals(start, that.start);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(start) + prefixBits;
    }
}
