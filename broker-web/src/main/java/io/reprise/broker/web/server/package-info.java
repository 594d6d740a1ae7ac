/** All of the web module's access to WildFly's services and private classes. */
@NullMarked
package io.reprise.broker.web.server;

import org.jspecify.annotations.NullMarked;
