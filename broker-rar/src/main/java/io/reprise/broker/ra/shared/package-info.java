/** The application's datasource, through which a transaction's messaging work commits with its database writes. */
@NullMarked
package io.reprise.broker.ra.shared;

import org.jspecify.annotations.NullMarked;
