package com.example.shop;

import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;

final class Shop {
    private Shop() {}

    static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "shop.war")
                .addClasses(OrderDesk.class, OrderListener.class, Shipment.class)
                .addAsResource("META-INF/persistence.xml");
    }
}
