/** A replay to one endpoint: reading the replay log and the record of acknowledgements, and feeding the endpoint with copies. */
@NullMarked
package io.reprise.broker.engine.replay.feed;

import org.jspecify.annotations.NullMarked;
