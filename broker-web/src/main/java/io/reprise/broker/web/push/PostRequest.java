package io.reprise.broker.web.push;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/**
 * The HTTP request for one message.
 *
 * @param host the target's host name, for the request and for certificate validation
 * @param address the address to connect to, already checked against the allowed targets
 * @param path the URL-encoded path and query
 * @param headers the values contain no control characters, and are sent as UTF-8
 */
record PostRequest(
        boolean tls,
        String host,
        InetAddress address,
        int port,
        String path,
        List<Map.Entry<String, String>> headers,
        byte[] body) {}
