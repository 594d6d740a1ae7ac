/** An embedded MariaDB server for tests and the demonstration, unpacked from a Maven artifact. */
@NullMarked
package io.reprise.broker.it.database;

import org.jspecify.annotations.NullMarked;
