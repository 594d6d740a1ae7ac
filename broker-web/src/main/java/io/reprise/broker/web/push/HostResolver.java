package io.reprise.broker.web.push;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Resolves a host name. Thread-safe; may block. */
@FunctionalInterface
public interface HostResolver {
    /** Returns at least one address. */
    InetAddress[] resolve(String host) throws UnknownHostException;
}
