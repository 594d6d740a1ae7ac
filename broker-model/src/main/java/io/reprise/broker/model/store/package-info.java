/**
 * The JPA entities for the storage log (one row per commit), ownership, configuration and checkpoints. They are plain
 * value holders, filled once by their constructor or by the store and then left unchanged. Arrays are not copied.
 *
 * <p>Table and column names are the class and field names in snake case ({@code firstMsgId} is {@code first_msg_id}).
 * Times are in Unix milliseconds. {@code asOf} is the commit number up to which a row reflects the log [LOG.md L15].
 * {@code generation} counts the replays started on an endpoint [LOG.md L22].
 *
 * <p>{@code ServerCheck} states what the store requires of the database server.
 */
@NullMarked
package io.reprise.broker.model.store;

import org.jspecify.annotations.NullMarked;
