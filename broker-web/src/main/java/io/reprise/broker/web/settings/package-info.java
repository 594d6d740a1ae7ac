/** The settings of the web module. */
@NullMarked
package io.reprise.broker.web.settings;

import org.jspecify.annotations.NullMarked;
