/** The committer, a VPN's single writer thread, and the operations that it decides and stores as log entries (one row per commit). */
@NullMarked
package io.reprise.broker.engine.commit;

import org.jspecify.annotations.NullMarked;
