package io.reprise.broker.model.spi.wire;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The certificates that a listener presents. It converts their dates, because the adapter and the engine do not use {@code java.util.Date}. */
public record CertificateChain(List<X509Certificate> certificates) {
    /** Returns the earliest expiry, or empty if there is no certificate. */
    public Optional<Instant> end() {
        return certificates.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder());
    }
}
