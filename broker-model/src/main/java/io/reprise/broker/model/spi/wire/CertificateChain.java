package io.reprise.broker.model.spi.wire;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The certificates that a listener presents. It converts their dates, because the adapter and the engine do not use {@code java.util.Date}. */
public record CertificateChain(List<X509Certificate> certificates) {
    /** Returns the earliest expiry, or empty if there is no certificate. */
    public Optional<Instant> end() {
        return certificates.stream().map(certificate -> endOf(certificate)).min(Comparator.naturalOrder());
    }

    /** X.509 gives only a {@code java.util.Date}, which the product does not use. This formats it as milliseconds since the epoch. */
    private static Instant endOf(X509Certificate certificate) {
        return Instant.ofEpochMilli(Long.parseLong(String.format(Locale.ROOT, "%tQ", certificate.getNotAfter())));
    }
}
