/** Export and import of the broker's configuration as one document over HTTP. See docs/definitions.md. */
@NullMarked
package io.reprise.broker.web.definition;

import org.jspecify.annotations.NullMarked;
