package io.reprise.broker.ra.server;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jboss.tm.LastResource;
import org.jboss.tm.XAResourceWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an XAResource with the JNDI name by which the server's recovery finds its resource manager. The server names
 * the resources of pooled connections in this way, but not those of deliveries.
 *
 * <p>The transaction manager logs the name with the branch. If a server crashes after the branch is committed but
 * before the log record is removed, the name tells recovery that the resource manager was scanned and no longer has the
 * branch. Without a name, recovery would search for the branch forever (ARJUNA016037).
 *
 * <p>This is the only class that links against a server class, so it must not be loaded where that class is missing. As
 * thread-safe as the wrapped resource.
 */
public final class NamedResource implements XAResourceWrapper {
    /** The product names of all of the broker's resources begin with this. */
    public static final String PRODUCT = "Reprise";

    private final XAResource resource;
    private final String jndiName;
    private final String product;
    private final String productVersion;

    public NamedResource(XAResource resource, String jndiName) {
        this(resource, jndiName, PRODUCT, "");
    }

    /** The transaction manager logs the product and its version too. */
    public NamedResource(XAResource resource, String jndiName, String product, String productVersion) {
        this.product = product;
        this.productVersion = productVersion;
        this.resource = resource;
        this.jndiName = jndiName;
    }

    /** Returns whether a resource that the server has named stands for a connection without XA. */
    public static boolean isNonXa(Object named) {
        return named instanceof LastResource;
    }

    @Override
    public XAResource getResource() {
        return resource;
    }

    @Override
    public String getProductName() {
        return product;
    }

    @Override
    public String getProductVersion() {
        return productVersion;
    }

    @Override
    public String getJndiName() {
        return jndiName;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        resource.start(xid, flags);
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        resource.end(xid, flags);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        return resource.prepare(xid);
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        resource.commit(xid, onePhase);
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        resource.rollback(xid);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        resource.forget(xid);
    }

    @Override
    public Xid[] recover(int flags) throws XAException {
        return resource.recover(flags);
    }

    @Override
    public boolean isSameRM(@Nullable XAResource other) throws XAException {
        return resource.isSameRM(other);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return resource.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return resource.setTransactionTimeout(seconds);
    }

    @Override
    public String toString() {
        return resource + " by " + jndiName;
    }
}
