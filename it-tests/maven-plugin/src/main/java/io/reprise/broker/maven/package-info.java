/** The Maven plugin of this project's own build. It is not part of the product. */
@NullMarked
package io.reprise.broker.maven;

import org.jspecify.annotations.NullMarked;
