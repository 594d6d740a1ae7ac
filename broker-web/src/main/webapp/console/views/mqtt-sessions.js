import { h } from "preact";
import { QUEUES } from "../api/kinds.js";
import { act, containing, inVpn } from "../api/semp.js";
import { can } from "../api/session.js";
import { link, route } from "../state/route.js";
import { button, linkButton, Search } from "../ui/controls.js";
import { time } from "../ui/format.js";
import { badge, Card } from "../ui/layout.js";
import { actionButton, Dialog, openDialog } from "../ui/overlays.js";
import { placeholder } from "../ui/states.js";
import { buttonColumn, numberColumn, PagedTable, textColumn, usePagedList } from "../ui/table.js";
import { confirmDeletionOf } from "./objects/losses.js";

const CLIENT_ID = "mqttSessionClientId";

export function MqttSessions() {
  return h(
    Card,
    { title: "MQTT sessions", actions: h(Search, { label: "Search (case-sensitive)" }) },
    h(PagedTable, {
      page: usePagedList(inVpn("mqttSessions"), { where: containing(CLIENT_ID, route.value.query.search) }),
      rowKey: CLIENT_ID,
      columns: [
        textColumn("Client ID", CLIENT_ID),
        textColumn("User", "owner"),
        { title: "State", cell: (row) => (row.connected ? badge("good", "Connected") : badge("neutral", "Offline")) },
        numberColumn("Subscriptions", "subscriptionCount"),
        numberColumn("Expires", "expiryTime", time),
        buttonColumn(({ [CLIENT_ID]: id, queueName }) => [
          button("Subscriptions", () => openDialog(h(Subscriptions, { id }))),
          can("operate") && actionButton("Delete", () => remove(id, queueName), { class: "danger" }),
        ]),
      ],
      empty: placeholder("plug", "No MQTT sessions"),
    }),
  );
}

/** @param {{id: string}} props */
function Subscriptions({ id }) {
  return h(
    Dialog,
    { title: `Subscriptions of ${id}` },
    h(PagedTable, {
      page: usePagedList(inVpn("mqttSessions", id, "subscriptions")),
      columns: [
        textColumn("Topic filter", "subscriptionTopic"),
        numberColumn("QoS", "subscriptionQos"),
        buttonColumn(({ queueName }) => queueName && linkButton("Open queue", link(["queues", queueName]))),
      ],
      empty: placeholder("tray", "No subscriptions"),
    }),
  );
}

/**
 * @param {string} id
 * @param {string} queueName empty if the session has no queue
 */
function remove(id, queueName) {
  return confirmDeletionOf(QUEUES, queueName && inVpn("queues", queueName), {
    title: `Delete the session ${id}?`,
    body: "The client is disconnected. Its subscriptions and waiting messages are deleted.",
    submit: "Delete session",
    run: () => act(inVpn("mqttSessions", id), "delete").then(() => `Deleted the session ${id}.`),
  });
}
