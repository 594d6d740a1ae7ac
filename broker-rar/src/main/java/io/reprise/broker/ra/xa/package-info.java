/**
 * XA transaction branches: the XAResource of a VPN, which commits a bean's acknowledgements and sends, and the registry
 * through which several resources share one branch.
 */
@NullMarked
package io.reprise.broker.ra.xa;

import org.jspecify.annotations.NullMarked;
