package io.reprise.broker.it.recovery.depot;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Objects;

/** Fails the deployment while the stock has no row. */
@Singleton
@Startup
public class StockCheck {
    @PersistenceContext
    EntityManager database;

    @PostConstruct
    void check() {
        Objects.requireNonNull(database.find(Stock.class, 1), "The stock has no row");
    }
}
