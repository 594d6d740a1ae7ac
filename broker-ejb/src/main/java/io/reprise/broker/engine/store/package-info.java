/** All SQL and JPA code: the log of commits, fencing, checkpoints and configuration in MariaDB. */
@NullMarked
package io.reprise.broker.engine.store;

import org.jspecify.annotations.NullMarked;
