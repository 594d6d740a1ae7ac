package io.reprise.broker.web.broker;

import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import java.util.List;
import java.util.stream.Stream;

/** Reads configuration objects a page at a time. */
public final class ObjectPages {
    private static final int PAGE_SIZE = 1_000;

    private ObjectPages() {}

    /** Returns the objects in name order. A page is read when the stream reaches it. */
    public static Stream<ObjectView> stream(VpnObjects objects, ObjectKind kind, String parent) {
        return Stream.iterate(
                        objects.page(kind, parent, "", PAGE_SIZE),
                        page -> !page.isEmpty(),
                        page -> page.size() < PAGE_SIZE
                                ? List.of()
                                : objects.page(
                                        kind,
                                        parent,
                                        page.get(page.size() - 1).name().name(),
                                        PAGE_SIZE))
                .flatMap(List::stream);
    }
}
