/** Declarations of the settings of management API objects, and their validated values. */
@NullMarked
package io.reprise.broker.model.settings;

import org.jspecify.annotations.NullMarked;
