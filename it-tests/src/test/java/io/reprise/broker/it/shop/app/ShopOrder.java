package io.reprise.broker.it.shop.app;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** An order. Its counters show whether each step was committed exactly once. */
@Entity
@Table(name = "shop_order")
public class ShopOrder {
    /** An unpaid order expires at its time-out, and any order can be cancelled. */
    public enum State {
        PAID,
        UNPAID,
        EXPIRED,
        CANCELLED
    }

    @Id
    int id;

    int invoice;
    String customer = "";

    @Enumerated(EnumType.STRING)
    State state = State.UNPAID;

    int reservations;
    int timeouts;
    int mails;

    /** Reads the text of an order: {@code <id>,<invoice>,<customer>,<PAID or UNPAID>}. */
    static ShopOrder parse(String text) {
        String[] fields = text.split(",", -1);
        ShopOrder order = new ShopOrder();
        order.id = Integer.parseInt(fields[0]);
        order.invoice = Integer.parseInt(fields[1]);
        order.customer = fields[2];
        order.state = State.valueOf(fields[3]);
        return order;
    }

    void timeOut() {
        timeouts++;
        if (state == State.UNPAID) {
            state = State.EXPIRED;
        }
    }
}
