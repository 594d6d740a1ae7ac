package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.store.EntryBlock;

/** Makes every stored row of the index unreadable. The log is intact, so no client may notice [LOG.md L57]. */
record DamageIndex() implements Step {
    @Override
    public void apply(World world) {
        world.deployment.store().checkpointRows(EntryBlock.class).forEach(row -> row.content()[0] = -1);
    }
}
