/** A VPN's named configuration objects: ACL profiles, client usernames and REST delivery points. */
@NullMarked
package io.reprise.broker.model.object;

import org.jspecify.annotations.NullMarked;
