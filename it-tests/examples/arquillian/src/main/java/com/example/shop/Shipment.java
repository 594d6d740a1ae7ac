package com.example.shop;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;

/** Records that an order has been shipped. */
@Entity
public class Shipment {

    @Id
    private long orderNumber;

    protected Shipment() {}

    Shipment(long orderNumber) {
        this.orderNumber = orderNumber;
    }
}
