/** The JAX-RS application, which registers all resources. */
@NullMarked
package io.reprise.broker.web.application;

import org.jspecify.annotations.NullMarked;
