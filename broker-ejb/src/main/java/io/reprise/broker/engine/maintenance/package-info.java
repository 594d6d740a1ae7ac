/** The background tasks of a VPN, one class per task. */
@NullMarked
package io.reprise.broker.engine.maintenance;

import org.jspecify.annotations.NullMarked;
