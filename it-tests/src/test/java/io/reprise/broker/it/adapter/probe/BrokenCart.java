package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Stateful;

/** The container creates a stateful bean when it is looked up, before any call. */
@Stateful
public class BrokenCart {
    @PostConstruct
    void load() {
        throw new IllegalStateException("No such cart");
    }
}
