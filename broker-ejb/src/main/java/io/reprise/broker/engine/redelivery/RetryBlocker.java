package io.reprise.broker.engine.redelivery;

import io.reprise.broker.model.management.RetryObstacle;

/** The reason why a dead letter cannot be retried, with an explanation for the administrator. */
public record RetryBlocker(RetryObstacle obstacle, String text) {}
