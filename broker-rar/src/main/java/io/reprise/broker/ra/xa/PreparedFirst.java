package io.reprise.broker.ra.xa;

import org.jboss.tm.FirstResource;

/**
 * Marks a managed connection whose branch the server prepares before all others. If it votes read-only and one resource remains, that one
 * is committed in one phase [WILDFLY.md 47]. Like {@link NamedResource}, this must not be loaded where the server's class is missing.
 */
public interface PreparedFirst extends FirstResource {}
