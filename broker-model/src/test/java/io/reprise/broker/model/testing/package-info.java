/** Test support shared by all modules through this module's test jar. */
@NullMarked
package io.reprise.broker.model.testing;

import org.jspecify.annotations.NullMarked;
