/** The jobs that erase messages from every place in a VPN [LOG.md L41]. */
@NullMarked
package io.reprise.broker.engine.erasure;

import org.jspecify.annotations.NullMarked;
