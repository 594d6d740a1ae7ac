/** Erasing messages from every place in which a VPN stores them. */
@NullMarked
package io.reprise.broker.model.erasure;

import org.jspecify.annotations.NullMarked;
