/** ACL profiles, client usernames and REST delivery points. */
@NullMarked
package io.reprise.broker.web.management.object;

import org.jspecify.annotations.NullMarked;
