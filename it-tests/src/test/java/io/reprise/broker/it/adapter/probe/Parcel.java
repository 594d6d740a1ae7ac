package io.reprise.broker.it.adapter.probe;

import java.io.Serializable;

/** A serializable class that only the application's class loader can load. */
public record Parcel(int weight) implements Serializable {}
