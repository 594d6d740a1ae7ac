package io.reprise.broker.model.management;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import org.junit.jupiter.api.Test;

class StatisticsDocumentTest {
    @Test
    void thePageListsEveryStatistic() {
        MarkdownTable table = new MarkdownTable("Field", "Of", "Reset by `clearStats`", "Meaning");
        for (Statistic each : Statistic.values()) {
            table.row("`" + each.attribute() + "`", reportedBy(each), each.isResettable() ? "yes" : "no", each.text());
        }

        CheckedInDocument.named("reference/statistics.md").assertContentEquals("""
                # Traffic statistics

                Generated from `Statistic`; do not edit. The [monitor API](../monitoring.md#monitor-api) shows these fields.
                They restart when a broker begins serving the VPN. Bytes are counted as quotas count them, and rates are whole
                numbers. A VPN's traffic includes direct messages and live subscribers. Replayed messages count as delivered,
                but not as received.

                """ + table);
    }

    private static String reportedBy(Statistic statistic) {
        if (!Statistic.ofVpns().contains(statistic)) {
            return "endpoint";
        }
        return Statistic.ofEndpoints().contains(statistic) ? "both" : "VPN";
    }
}
