package io.reprise.broker.web.push;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/** Generates test certificates and a trust store with {@code keytool}. Not thread-safe. */
final class Certificates {
    private static final String PASSWORD = "changeit";

    private static final String AUTHORITY = "authority";

    private final Path keyStore;
    private final Path trustStore;

    /** Creates a certificate authority and a trust store that contains it. */
    Certificates(Path folder) {
        keyStore = folder.resolve("keys.p12");
        trustStore = folder.resolve("trusted.p12");
        generateKeyPair(AUTHORITY, "-ext", "BC=ca:true");
        Path file = folder.resolve("authority.cer");
        keytool(keyStore, List.of("-exportcert", "-alias", AUTHORITY, "-file", file.toString()));
        keytool(trustStore, List.of("-importcert", "-noprompt", "-alias", AUTHORITY, "-file", file.toString()));
    }

    /** Returns the path of the trust store. */
    Path trustStore() {
        return trustStore;
    }

    String password() {
        return PASSWORD;
    }

    /**
     * Issues a certificate signed by the authority.
     *
     * @param names the subject alternative names, e.g. {@code dns:hooks.example}
     * @param extraOptions further {@code keytool} options, e.g. the validity
     */
    void issue(String alias, String names, String... extraOptions) {
        List<String> options = new ArrayList<>(List.of("-ext", "SAN=" + names, "-signer", AUTHORITY));
        options.addAll(List.of(extraOptions));
        generateKeyPair(alias, options.toArray(new String[0]));
    }

    /** Creates a self-signed certificate. */
    void selfSign(String alias, String names) {
        generateKeyPair(alias, "-ext", "SAN=" + names);
    }

    private void generateKeyPair(String alias, String... extraOptions) {
        List<String> options =
                new ArrayList<>(List.of("-genkeypair", "-alias", alias, "-keyalg", "EC", "-dname", "CN=" + alias));
        options.addAll(List.of(extraOptions));
        keytool(keyStore, options);
    }

    /** Returns a TLS context for a server that presents the given certificate. */
    SSLContext serverContext(String alias) {
        try (InputStream in = Files.newInputStream(keyStore)) {
            KeyStore allKeys = KeyStore.getInstance("PKCS12");
            allKeys.load(in, PASSWORD.toCharArray());
            KeyStore serverKey = KeyStore.getInstance("PKCS12");
            serverKey.load(null, null);
            serverKey.setEntry(alias, allKeys.getEntry(alias, protection()), protection());
            KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(serverKey, PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(managers.getKeyManagers(), null, null);
            return context;
        } catch (IOException | GeneralSecurityException failure) {
            throw new IllegalStateException(alias, failure);
        }
    }

    private static KeyStore.PasswordProtection protection() {
        return new KeyStore.PasswordProtection(PASSWORD.toCharArray());
    }

    private static void keytool(Path store, List<String> options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
        for (String option : System.getProperty("test.jit.args", "-Xshare:auto").split(" +", -1)) {
            command.add("-J" + option);
        }
        // Stretching the password of a throwaway key store takes most of the tool's time.
        List.of("keyPbe", "certPbe", "mac")
                .forEach(use -> command.add("-J-Dkeystore.pkcs12." + use + "IterationCount=1"));
        command.addAll(options);
        command.addAll(List.of("-keystore", store.toString(), "-storetype", "PKCS12", "-storepass", PASSWORD));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.waitFor() != 0) {
                throw new IllegalStateException(output);
            }
        } catch (IOException failure) {
            throw new IllegalStateException(command.toString(), failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
