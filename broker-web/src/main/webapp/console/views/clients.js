import { h } from "preact";
import { containing, inVpn } from "../api/semp.js";
import { route } from "../state/route.js";
import { Search } from "../ui/controls.js";
import { Card, Page, Tabs } from "../ui/layout.js";
import { placeholder } from "../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../ui/table.js";
import { Beans } from "./endpoints/consumers.js";
import { Connections } from "./connections.js";
import { MqttSessions } from "./mqtt-sessions.js";

/** @param {{name: string}} props the tab */
export function Clients({ name }) {
  const tabs = {
    all: { title: "All clients", view: () => h(RecentClients, null) },
    connections: { title: "Connections", view: () => h(Connections, null) },
    mqtt: { title: "MQTT sessions", view: () => h(MqttSessions, null) },
    beans: { title: "Beans", view: () => h(Beans, null) },
  };
  return h(
    Page,
    { title: "Clients", about: "The applications that use this VPN through this server." },
    h(Tabs, { base: ["clients"], current: name, tabs }),
  );
}

function RecentClients() {
  return h(
    Card,
    { title: "Current and recent clients", actions: h(Search, { label: "Search (case-sensitive)" }) },
    h(PagedTable, {
      page: usePagedList(inVpn("clients"), { where: containing("clientName", route.value.query.search) }),
      rowKey: "clientName",
      columns: [
        textColumn("Name", "clientName"),
        textColumn("User", "clientUsername"),
        numberColumn("Consumers", "bindCount"),
        numberColumn("Published", "publishedMsgs"),
        numberColumn("Rejected", "rejectedMsgs"),
        numberColumn("Acknowledged", "acknowledgedMsgs"),
        timeColumn("Last active", "lastActiveTime"),
      ],
      empty: placeholder("plug", "No clients yet"),
    }),
  );
}
