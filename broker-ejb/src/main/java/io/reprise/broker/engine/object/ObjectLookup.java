package io.reprise.broker.engine.object;

import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Looks up a VPN's configuration objects, either as stored or as a pending change will leave them. */
public interface ObjectLookup {
    @Nullable
    ObjectView find(ObjectName name);

    /** Returns all objects of a kind and parent, sorted by name. */
    Collection<ObjectView> list(ObjectKind kind, String parent);
}
