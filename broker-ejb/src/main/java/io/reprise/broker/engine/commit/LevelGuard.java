package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.object.ObjectRows;
import io.reprise.broker.engine.store.ConfigurationWrites;
import io.reprise.broker.engine.store.SettingsJson;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.format.RecordMember;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.store.EndpointEntity;
import io.reprise.broker.model.store.ReplayLogEntity;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.store.VpnObjectEntity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses entries and configuration rows that need a higher format level than the database has [LOG.md L37]. */
record LevelGuard(FormatLevel level) implements ConfigurationWrites {

    private static final ClassValue<List<RecordMember>> MEMBERS = new ClassValue<>() {
        @Override
        protected List<RecordMember> computeValue(Class<?> type) {
            return RecordMember.allOf(type).stream()
                    .filter(member -> member.level() == FormatLevel.LATEST
                            || !member.accessor().getReturnType().isPrimitive())
                    .toList();
        }
    };

    /** Throws as {@link FormatLevel#require} does if the change writes anything of a higher level. */
    void checkPlan(ConfigurationPlan plan) {
        if (level != FormatLevel.LATEST) {
            check(plan.effects());
            plan.write().accept(this);
        }
    }

    /** Does the same for an entry's head or a part of it. The reflection runs only during an upgrade. */
    void check(@Nullable Object value) {
        if (level == FormatLevel.LATEST) {
            return;
        }
        if (value instanceof Enum<?> constant) {
            level.requireConstant(constant);
        } else if (value instanceof Collection<?> elements) {
            elements.forEach(this::check);
        } else if (value instanceof Map<?, ?> map) {
            check(map.keySet());
            check(map.values());
        } else if (value instanceof Optional<?> optional) {
            optional.ifPresent(this::check);
        } else if (value instanceof Record) {
            checkClass(value);
            for (RecordMember member : MEMBERS.get(value.getClass())) {
                member.requireWritable(value, level);
                check(member.valueIn(value));
            }
        }
    }

    private void checkClass(Object value) {
        level.require(FormatLevel.of(value.getClass()), value.getClass().getSimpleName());
    }

    @Override
    public void insert(Object entity) {
        checkClass(entity);
        if (entity instanceof EndpointEntity endpoint) {
            SettingsJson.read(EndpointKind.valueOf(endpoint.kind()), endpoint.settings())
                    .values()
                    .requireWritable(level);
        } else if (entity instanceof Vpn vpn) {
            SettingsJson.readVpn(vpn.settings()).values().requireWritable(level);
        } else if (entity instanceof ReplayLogEntity log) {
            SettingsJson.readReplayLog(log.settings()).values().requireWritable(level);
        } else if (entity instanceof VpnObjectEntity object) {
            level.requireConstant(ObjectKind.valueOf(object.kind()));
            ObjectRows.toObject(object).values().requireWritable(level);
        }
    }

    @Override
    public void update(Object entity) {
        insert(entity);
    }

    @Override
    public void delete(Object entity) {
        checkClass(entity);
    }
}
