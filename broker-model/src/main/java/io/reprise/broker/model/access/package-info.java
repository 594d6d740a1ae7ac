/** Client identities, authentication, and the settings of ACL profiles and client usernames. */
@NullMarked
package io.reprise.broker.model.access;

import org.jspecify.annotations.NullMarked;
