/** A VPN's configuration objects in memory, such as ACL profiles, and the references between them. */
@NullMarked
package io.reprise.broker.engine.object;

import org.jspecify.annotations.NullMarked;
