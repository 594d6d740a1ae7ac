package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import org.junit.jupiter.api.Test;

class ServerHooksDocumentTest {
    @Test
    void documentIsCurrent() {
        MarkdownTable table = new MarkdownTable("Hook", "What it does", "Without it, you lose");
        for (ServerHook hook : ServerHook.values()) {
            table.row("`" + hook.slug() + "`", withCode(hook.purpose()), withCode(hook.dependents()));
        }

        CheckedInDocument.named("reference/server-hooks.md").assertContentEquals("""
                # Hooks into WildFly

                Generated from `ServerHook`; do not edit.

                Some features need parts of WildFly that no standard defines, so another version of WildFly may lack them. The broker checks each of these *hooks* when
                it starts. If one fails, `reprise status` shows the alarm `server-hook-failed`, with the hook's name and the cause.

                Before you move to a WildFly on which Reprise is [not tested](../installation.md#supported-servers), install the broker on a test server, and look for that alarm.
                `serverHooks` in `/SEMP/v2/monitor/diagnostics` lists the result of each check. If you need what a failed hook provides, stay on a tested version.

                %s
                A hook that others build on, such as `services` or `management-model`, makes their checks fail too. To keep the broker out of your applications'
                database connections, see [`reprise.hookConnections`](../guarantees.md#transactions). The [WildFly notes](../design/WILDFLY.md) give the background.
                """.formatted(table));
    }

    /** The texts are plain, because an alarm shows them too. */
    private static String withCode(String text) {
        return text.replaceAll(
                "(?<=alarm |advice )\\w+(-\\w+)+|@\\w+|java:\\S+|/SEMP/v2|reprise([.-]\\S+| status)", "`$0`");
    }
}
