package io.reprise.broker.it.suite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** A self-signed certificate for 127.0.0.1. Its key store also serves as a trust store. */
public record LoopbackCertificate(Path keyStore) {
    static final String PASSWORD = "changeit";

    public static LoopbackCertificate create(Path keyStore) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=target", "-ext", "SAN=ip:127.0.0.1"));
        command.addAll(List.of("-keystore", keyStore.toString(), "-storepass", PASSWORD));
        try {
            Files.createDirectories(keyStore.getParent());
            Files.deleteIfExists(keyStore);
            Process keytool =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(keytool.onExit().join().exitValue()).as(output).isZero();
            return new LoopbackCertificate(keyStore);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the properties with which {@code reprise-cluster.cli} presents and trusts this certificate. */
    public Map<String, String> clusterProperties() {
        String path = keyStore.toAbsolutePath().toString();
        return Map.of(
                "reprise.cluster.keyStore",
                path,
                "reprise.cluster.keyStorePassword",
                PASSWORD,
                "reprise.cluster.trustStore",
                path,
                "reprise.cluster.trustStorePassword",
                PASSWORD);
    }

    /** Returns a context for a server that presents this certificate. */
    public SSLContext serverContext() throws IOException, GeneralSecurityException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(KeyStore.getInstance(keyStore.toFile(), PASSWORD.toCharArray()), PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }
}
