/** Commands for definitions documents, and the report of what a configuration change destroys. */
@NullMarked
package io.reprise.broker.cli.definition;

import org.jspecify.annotations.NullMarked;
