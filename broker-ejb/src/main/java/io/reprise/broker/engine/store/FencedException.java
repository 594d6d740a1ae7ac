package io.reprise.broker.engine.store;

/** Signals that another owner has taken over the VPN. This broker must step down at once [LOG.md L7, L8]. */
public final class FencedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public FencedException(String message) {
        super(message);
    }
}
