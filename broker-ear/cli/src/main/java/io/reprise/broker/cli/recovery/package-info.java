/** Restore points, backups, and the recovery of an application's database. */
@NullMarked
package io.reprise.broker.cli.recovery;

import org.jspecify.annotations.NullMarked;
