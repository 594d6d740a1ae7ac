/** The model's use of WildFly's own libraries. */
@NullMarked
package io.reprise.broker.model.server;

import org.jspecify.annotations.NullMarked;
