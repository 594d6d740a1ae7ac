/** The in-memory configuration of a VPN, its endpoints and its replay log. */
@NullMarked
package io.reprise.broker.engine.endpoint;

import org.jspecify.annotations.NullMarked;
