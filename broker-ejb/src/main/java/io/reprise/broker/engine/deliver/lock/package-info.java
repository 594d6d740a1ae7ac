/** The cluster-wide locks that a VPN's owner grants, and the token that fences their work. Thread-safe, under the lock table's own monitor. */
@NullMarked
package io.reprise.broker.engine.deliver.lock;

import org.jspecify.annotations.NullMarked;
