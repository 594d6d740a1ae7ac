/**
 * The conventions of the management API: the envelope, paging, filtering and attribute selection; see
 * docs/management-api.md.
 */
@NullMarked
package io.reprise.broker.web.semp;

import org.jspecify.annotations.NullMarked;
