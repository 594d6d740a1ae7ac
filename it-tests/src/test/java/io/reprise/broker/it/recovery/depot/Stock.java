package io.reprise.broker.it.recovery.depot;

import jakarta.persistence.Cacheable;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** The number of received parcels, which the second-level cache holds. */
@Entity
@Cacheable
public class Stock {
    @Id
    int id;

    int parcels;
}
