package io.reprise.broker.it.adapter.probe;

import jakarta.ejb.Singleton;

/** Has the default lock, so its callers wait for each other. */
@Singleton
public class TurnMailer {
    public void send() {
        TurnBean.finish();
    }
}
