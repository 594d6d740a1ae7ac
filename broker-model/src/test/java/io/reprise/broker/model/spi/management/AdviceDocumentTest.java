package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import org.junit.jupiter.api.Test;

class AdviceDocumentTest {
    /** The manual's own tests check that the links lead somewhere. */
    @Test
    void documentIsCurrent() {
        MarkdownTable advice = new MarkdownTable("Advice", "What to do");
        for (AdviceCode code : AdviceCode.values()) {
            advice.row(
                    "[`" + code.slug() + "`](../" + code.page() + ")",
                    code.whatToDo().replaceAll("'(reprise [^']+)'", "`$1`"));
        }
        CheckedInDocument.named("reference/advice.md").assertContentEquals("""
                # Advice

                Generated from `AdviceCode`; do not edit. `reprise status` and the console give advice where a server is not ready for
                [production](../production.md). The commands keep a value that you have set, so change such a value yourself.

                """ + advice + """

                ## Advice in scripts

                Advice changes neither readiness nor the command's exit code, because it may describe a deliberate choice. `reprise status --json` has it in
                `advice`, and the HTTP API at `/SEMP/v2/monitor/msgVpns/{vpn}/advice`. This fails if the VPN has any other advice than `no-replica`:

                    reprise status --vpn default --json | jq -e '.advice | all(.adviceName == "no-replica")'

                The answer covers the server that you ask, so ask each node of a cluster. The field is absent while the VPN or the database is down.
                `too-few-connections` counts only the brokers' own pools, so add those of your applications yourself.
                Datasources in `java:app`, `java:module` and `java:comp` are not checked.
                """);
    }
}
