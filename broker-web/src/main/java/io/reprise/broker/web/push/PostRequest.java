package io.reprise.broker.web.push;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;

/**
 * The HTTP request for one message. It connects to {@code address}, which has passed the allow list, and uses
 * {@code host} in the request and for certificate validation. {@code path} is URL-encoded and includes the query.
 * Header values contain no control characters, and are sent as UTF-8.
 */
record PostRequest(
        boolean tls,
        String host,
        InetAddress address,
        int port,
        String path,
        List<Map.Entry<String, String>> headers,
        byte[] body) {}
