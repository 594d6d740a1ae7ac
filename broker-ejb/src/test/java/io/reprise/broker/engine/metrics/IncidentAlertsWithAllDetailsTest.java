package io.reprise.broker.engine.metrics;

import io.reprise.broker.model.spi.management.MetricDetails;

/** Scrapes as the job in docs/monitoring.md does. */
class IncidentAlertsWithAllDetailsTest extends IncidentAlertsTest {
    @Override
    MetricDetails details() {
        return MetricDetails.ALL;
    }
}
