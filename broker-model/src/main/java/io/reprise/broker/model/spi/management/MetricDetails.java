package io.reprise.broker.model.spi.management;

/** How many of the series that release 1.6 added a scrape gets; see docs/monitoring.md. */
public enum MetricDetails {
    NONE,
    /** Those that fit a small budget. */
    SOME,
    ALL
}
