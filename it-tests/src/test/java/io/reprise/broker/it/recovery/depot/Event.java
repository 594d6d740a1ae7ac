package io.reprise.broker.it.recovery.depot;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/** A row whose id comes from a sequence, in blocks of 50. */
@Entity
public class Event {
    @Id
    @GeneratedValue
    long id;

    String text = "";

    static Event of(String text) {
        Event event = new Event();
        event.text = text;
        return event;
    }
}
