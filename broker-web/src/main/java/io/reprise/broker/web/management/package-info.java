/** Request handling shared by the management resources, which are in the subpackages. */
@NullMarked
package io.reprise.broker.web.management;

import org.jspecify.annotations.NullMarked;
