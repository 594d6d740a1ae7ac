/** Roles, caller identities, credential checks and the audit log; see docs/security.md. */
@NullMarked
package io.reprise.broker.web.security;

import org.jspecify.annotations.NullMarked;
