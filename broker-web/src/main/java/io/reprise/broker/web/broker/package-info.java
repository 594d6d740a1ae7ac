/** The web module's access to the broker and to server services. */
@NullMarked
package io.reprise.broker.web.broker;

import org.jspecify.annotations.NullMarked;
