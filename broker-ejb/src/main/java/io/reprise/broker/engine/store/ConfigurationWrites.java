package io.reprise.broker.engine.store;

/**
 * Writes the entities ({@code io.reprise.broker.model.store}) of a configuration change in the transaction that adds
 * its row to the log [LOG.md L6]. Any exception rolls the whole transaction back. Used only by the committer thread.
 */
public interface ConfigurationWrites {
    void insert(Object entity);

    void update(Object entity);

    void delete(Object entity);
}
