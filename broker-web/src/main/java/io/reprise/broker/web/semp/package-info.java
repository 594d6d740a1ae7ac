/** The management API's envelope, paging, filtering and attribute selection; see docs/management-api.md. */
@NullMarked
package io.reprise.broker.web.semp;

import org.jspecify.annotations.NullMarked;
