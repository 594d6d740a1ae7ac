/** Messages, their ids and their stored form. */
@NullMarked
package io.reprise.broker.model.message;

import org.jspecify.annotations.NullMarked;
