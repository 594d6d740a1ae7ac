package io.reprise.broker.ra.wire;

import io.reprise.broker.model.logging.SafeLogger;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Finds out which certificate a TLS context presents now. A context does not reveal its keys, so this class begins a handshake with it in
 * memory, as a client that records the certificates and then refuses them. No socket is involved. Used for one handshake.
 */
final class PresentedCertificate implements X509TrustManager {
    private static final System.Logger LOG = SafeLogger.of(PresentedCertificate.class);

    /** Each step passes at most one record each way. A chain has at most 32 KB by default, in records of 16 KB. */
    private static final int MAX_STEPS = 32;

    private List<X509Certificate> chain = List.of();

    private PresentedCertificate() {}

    /** Returns the earliest expiry in the chain, or empty if the handshake fails before the chain arrives. */
    static Optional<Instant> endOf(SSLContext server) {
        PresentedCertificate presented = new PresentedCertificate();
        try {
            presented.shakeHands(server);
        } catch (GeneralSecurityException | SSLException | RuntimeException ended) {
            if (presented.chain.isEmpty()) {
                LOG.log(System.Logger.Level.DEBUG, "The listener's certificate cannot be read", ended);
            }
        }
        return presented.chain.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
    }

    private void shakeHands(SSLContext serverContext) throws GeneralSecurityException, SSLException {
        SSLContext clientContext = SSLContext.getInstance("TLS");
        clientContext.init(null, new TrustManager[] {this}, null);
        SSLEngine client = clientContext.createSSLEngine();
        client.setUseClientMode(true);
        SSLEngine server = serverContext.createSSLEngine();
        server.setUseClientMode(false);
        for (int step = 0; step < MAX_STEPS; step++) {
            pass(client, server);
            pass(server, client);
        }
    }

    private static void pass(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer packet = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
        from.wrap(ByteBuffer.allocate(0), packet);
        packet.flip();
        ByteBuffer content = ByteBuffer.allocate(to.getSession().getApplicationBufferSize());
        while (packet.hasRemaining() && to.unwrap(packet, content).bytesConsumed() > 0) {
            for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
                task.run();
            }
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] presented, String authType) throws CertificateException {
        chain = List.of(presented);
        throw new CertificateException("Only the dates were needed");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] presented, String authType) throws CertificateException {
        throw new CertificateException("This is a client");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
