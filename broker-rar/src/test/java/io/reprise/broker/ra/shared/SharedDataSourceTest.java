package io.reprise.broker.ra.shared;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import org.junit.jupiter.api.Test;

final class SharedDataSourceTest {
    @Test
    void theReferencePageListsTheProperty() {
        MarkdownTable table = new MarkdownTable("Property", "Allowed", "Default", "Meaning");
        table.row(
                "`" + SharedDataSource.PROPERTY + "`",
                "the JNDI name of a JTA datasource; `" + SharedDataSource.NONE + "`",
                "`" + SharedDataSource.NONE + "`",
                "The datasource with which senders and transacted beans [share transactions](../shared-transactions.md)."
                        + " An unusable one raises an alarm, and does not fail the deployment.");

        CheckedInDocument.named("reference/system-properties.md").assertSectionEquals("Shared transactions", table);
    }
}
