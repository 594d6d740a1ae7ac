/** The committer, which decides, writes and applies log entries, and the operations that are submitted to it. */
@NullMarked
package io.reprise.broker.engine.commit;

import org.jspecify.annotations.NullMarked;
