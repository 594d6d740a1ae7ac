/** What the build records about itself. */
@NullMarked
package io.reprise.broker.model.build;

import org.jspecify.annotations.NullMarked;
