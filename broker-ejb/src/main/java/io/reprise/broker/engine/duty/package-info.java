/** The background tasks of a VPN, one class per task. */
@NullMarked
package io.reprise.broker.engine.duty;

import org.jspecify.annotations.NullMarked;
