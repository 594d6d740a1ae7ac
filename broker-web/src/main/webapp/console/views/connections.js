import { h } from "preact";
import { act, containing, inVpn, list } from "../api/semp.js";
import { can } from "../api/session.js";
import { usePolling } from "../state/polling.js";
import { route } from "../state/route.js";
import { button, Search } from "../ui/controls.js";
import { badge, Card, hint } from "../ui/layout.js";
import { confirmChange } from "../ui/overlays.js";
import { placeholder } from "../ui/states.js";
import { buttonColumn, numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../ui/table.js";

/** @param {Row} row a listener or connection */
const protocol = (row) =>
  row.protocol.toUpperCase() + (row.webSocketEnabled ? " over WebSocket" : "") + (row.tlsEnabled ? " over TLS" : "");

export function Connections() {
  const path = inVpn("listeners");
  const listeners = usePolling(() => list(path), path).data?.rows.map(
    (row) => `${protocol(row)} on ${row.address}:${row.port}`,
  );
  return h(
    Card,
    { title: "AMQP, MQTT and core connections", actions: h(Search, { label: "Search (case-sensitive)" }) },
    listeners && hint(listeners.length > 0 ? `Listening for ${listeners.join(", ")}` : "No listener is enabled."),
    h(PagedTable, {
      page: usePagedList(inVpn("connections"), { where: containing("clientName", route.value.query.search) }),
      rowKey: "connectionId",
      columns: [
        { title: "Client", cell: (row) => [row.clientName, hint(row.clientAddress)] },
        { title: "Protocol", cell: (row) => badge("info", protocol(row)) },
        textColumn("User", "clientUsername"),
        numberColumn("Messages in", "receivedMsgs"),
        numberColumn("Messages out", "sentMsgs"),
        timeColumn("Connected", "connectTime"),
        can("operate") && buttonColumn((row) => button("Disconnect", () => disconnect(row), { class: "danger" })),
      ],
      empty: placeholder("plug", "No remote connections"),
    }),
  );
}

/** @param {Row} connection */
function disconnect({ connectionId, clientName }) {
  confirmChange({
    title: `Disconnect ${clientName}?`,
    body: "The client may reconnect. To keep it out, disable its client username under Access rules.",
    submit: "Disconnect",
    danger: true,
    run: () => act(inVpn("connections", connectionId), "disconnect").then(() => `Disconnected ${clientName}.`),
  });
}
