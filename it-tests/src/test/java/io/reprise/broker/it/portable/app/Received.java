package io.reprise.broker.it.portable.app;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The texts that one application has received since it started. Each archive has its own copy of this class. */
public final class Received {
    private static final List<String> TEXTS = new CopyOnWriteArrayList<>();

    private Received() {}

    static void add(String text) {
        TEXTS.add(text);
    }

    static List<String> all() {
        return List.copyOf(TEXTS);
    }
}
