/** The link protocol: handshakes, packets, requests and the end of a link. */
@NullMarked
package io.reprise.broker.engine.cluster.link;

import org.jspecify.annotations.NullMarked;
