/** Commands for the broker as a whole: its status, nodes, upgrade and support bundle. */
@NullMarked
package io.reprise.broker.cli.status;

import org.jspecify.annotations.NullMarked;
