package io.reprise.broker.it.adapter.probe;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Stateless;

@Stateless
public class BrokenHelper {
    @PostConstruct
    void readSettings() {
        throw new NumberFormatException("nested");
    }

    public void help() {}
}
