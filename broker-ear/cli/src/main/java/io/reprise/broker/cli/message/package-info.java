/** Commands for stored messages: showing, searching and erasing them, their histories and their retention. */
@NullMarked
package io.reprise.broker.cli.message;

import org.jspecify.annotations.NullMarked;
