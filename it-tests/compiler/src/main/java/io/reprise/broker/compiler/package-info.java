/** The compiler of this project's own build. It is not part of the product. */
@NullMarked
package io.reprise.broker.compiler;

import org.jspecify.annotations.NullMarked;
