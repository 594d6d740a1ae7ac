package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Stateful;

/** The container creates a stateful bean as soon as CDI asks for it, before any call. */
@Stateful
public class BrokenCart {
    @PostConstruct
    void load() {
        throw new IllegalStateException("No such cart");
    }
}
