/** The launcher for {@code mvn -Prun verify}: runs a database, a server and the demonstration until Ctrl-C. */
@NullMarked
package io.reprise.broker.it.run;

import org.jspecify.annotations.NullMarked;
