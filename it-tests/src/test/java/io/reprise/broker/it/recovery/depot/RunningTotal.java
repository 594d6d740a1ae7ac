package io.reprise.broker.it.recovery.depot;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;

/** Counts parcels in memory, and saves its total after each one and when it stops. */
@Singleton
@Startup
public class RunningTotal {
    @PersistenceContext
    EntityManager database;

    private int total;

    @PostConstruct
    void load() {
        total = database.find(Stock.class, 1).parcels;
    }

    public int add() {
        total++;
        save();
        return total;
    }

    @PreDestroy
    void save() {
        database.createNativeQuery("UPDATE stock SET parcels = " + total).executeUpdate();
    }
}
