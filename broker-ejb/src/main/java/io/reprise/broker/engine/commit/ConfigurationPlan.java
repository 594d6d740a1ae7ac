package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.store.ConfigurationWrites;
import java.util.List;
import java.util.function.Consumer;

/**
 * A validated configuration change that is ready to be written.
 *
 * @param effects the state changes to record in the log entry (the commit's row)
 * @param write writes the entities in the entry's transaction [LOG.md L6]
 * @param apply updates the in-memory configuration on the committer thread, after the entry is stored
 */
public record ConfigurationPlan(List<Effect> effects, Consumer<ConfigurationWrites> write, Runnable apply) {
    private static final Consumer<ConfigurationWrites> NO_ENTITIES = writes -> {};

    /** A plan that changes nothing. */
    public static final ConfigurationPlan NOTHING = new ConfigurationPlan(List.of(), writes -> {}, () -> {});

    /** Returns a plan that writes only an empty entry, which needs no transaction [LOG.md L1]. */
    public static ConfigurationPlan withoutEntities(Runnable apply) {
        return new ConfigurationPlan(List.of(), NO_ENTITIES, apply);
    }

    boolean hasEntities() {
        return !write.equals(NO_ENTITIES);
    }

    /** Combines plans into one change that runs them in the given order. */
    public static ConfigurationPlan all(List<ConfigurationPlan> parts) {
        return new ConfigurationPlan(
                parts.stream().flatMap(part -> part.effects().stream()).toList(),
                writes -> parts.forEach(part -> part.write().accept(writes)),
                () -> parts.forEach(part -> part.apply().run()));
    }
}
