/** The cluster's transport on the server's JGroups. A single server never loads these classes. */
@NullMarked
package io.reprise.broker.engine.cluster.jgroups;

import org.jspecify.annotations.NullMarked;
