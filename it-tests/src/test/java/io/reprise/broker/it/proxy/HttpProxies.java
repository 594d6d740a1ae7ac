package io.reprise.broker.it.proxy;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.LoopbackCertificate;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** Three proxies before one server: nginx as the manual configures it, and nginx and HAProxy with their defaults. */
public final class HttpProxies implements AutoCloseable {
    private final int manualPort = FreePort.any();
    private final int nginxPort = FreePort.any();
    private final int haproxyPort = FreePort.any();
    private final LoopbackCertificate certificate;
    private final ProxyProcess nginx;
    private final ProxyProcess haproxy;

    public HttpProxies(Path folder, URI server) throws IOException, GeneralSecurityException {
        certificate = LoopbackCertificate.create(folder.resolve("example.p12"));
        certificate.writePem(folder.resolve("example.crt"), folder.resolve("example.key"));
        String manual = ManualPage.named("hardening.md")
                .code("nginx", "proxy_pass")
                .replace("127.0.0.1:8080", server.getAuthority())
                .replace("listen 443", "listen 127.0.0.1:" + manualPort)
                .replace("/etc/nginx", folder.toString());
        nginx = ProxyProcess.nginx(folder, manual + """
                server {
                    listen 127.0.0.1:%d;
                    location /tools/broker/ { proxy_pass %s/reprise/; }
                }
                """.formatted(nginxPort, server));
        haproxy = ProxyProcess.haproxy(folder, """
                listen reprise
                    bind 127.0.0.1:%d
                    mode http
                    server node %s
                """.formatted(haproxyPort, server.getAuthority()));
    }

    public String manualUrl() {
        return "https://127.0.0.1:" + manualPort + "/broker";
    }

    String nginxUrl() {
        return "http://127.0.0.1:" + nginxPort + "/tools/broker";
    }

    String haproxyUrl() {
        return "http://127.0.0.1:" + haproxyPort + "/reprise";
    }

    LoopbackCertificate certificate() {
        return certificate;
    }

    @Override
    public void close() {
        haproxy.close();
        nginx.close();
    }
}
