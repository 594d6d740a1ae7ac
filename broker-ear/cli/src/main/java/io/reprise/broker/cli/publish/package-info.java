/** Publishing from arguments, standard input and message files. */
@NullMarked
package io.reprise.broker.cli.publish;

import org.jspecify.annotations.NullMarked;
