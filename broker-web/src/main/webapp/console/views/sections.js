import { h } from "preact";
import { QUEUES, TOPIC_ENDPOINTS } from "../api/kinds.js";
import { AccessRules } from "./admin/access.js";
import { Advice } from "./admin/advice.js";
import { Cluster } from "./admin/cluster.js";
import { Definitions } from "./admin/definitions.js";
import { Diverts } from "./admin/diverts.js";
import { Retention } from "./admin/retention.js";
import { Transactions } from "./admin/transactions.js";
import { Vpns } from "./admin/vpns.js";
import { Webhooks } from "./admin/webhooks.js";
import { Clients } from "./clients.js";
import { Endpoint } from "./endpoints/detail.js";
import { Endpoints } from "./endpoints/list.js";
import { FindMessage } from "./find/page.js";
import { Snapshot, Snapshots } from "./live/snapshots.js";
import { TryIt } from "./live/try-it.js";
import { DeadLettersPage } from "./messages/dead-queues.js";
import { Overview } from "./overview.js";
import { Replay } from "./replay/log.js";

/**
 * @typedef {object} Section
 * @property {string} id the segment in the address
 * @property {string} title
 * @property {import("../ui/icons.js").IconName} icon
 * @property {import("preact").FunctionComponent<{name: string}>} view gets the address's next segment
 * @property {import("../api/session.js").Permission} [needs] "monitor" unless given
 * @property {boolean} [serverWide] whether a role for the current VPN is not enough
 */

/** @type {(kind: Kind) => Section["view"]} */
const endpoints =
  (kind) =>
  ({ name }) =>
    name ? h(Endpoint, { kind, name }) : h(Endpoints, { kind });

/** @type {Record<string, Section[]>} */
export const SECTIONS = {
  Messaging: [
    { id: "overview", title: "Overview", icon: "chart", view: Overview },
    { id: "queues", title: "Queues", icon: "queue", view: endpoints(QUEUES) },
    { id: "topicEndpoints", title: "Topic endpoints", icon: "topic", view: endpoints(TOPIC_ENDPOINTS) },
    { id: "dead-letters", title: "Dead letters", icon: "warning", view: DeadLettersPage },
    { id: "find", title: "Find a message", icon: "search", view: FindMessage },
    { id: "replay", title: "Replay", icon: "replay", view: Replay },
    {
      id: "snapshots",
      title: "Snapshots",
      icon: "layers",
      view: ({ name }) => (name ? h(Snapshot, { subject: name }) : h(Snapshots, null)),
    },
    { id: "clients", title: "Clients", icon: "plug", view: Clients },
    { id: "try", title: "Try it", icon: "send", view: TryIt, needs: "message" },
  ],
  Administration: [
    { id: "advice", title: "Advice", icon: "check", view: Advice },
    { id: "definitions", title: "Definitions", icon: "file", view: Definitions },
    { id: "access", title: "Access rules", icon: "lock", view: AccessRules },
    { id: "diverts", title: "Diverts", icon: "topic", view: Diverts },
    { id: "webhooks", title: "Webhooks", icon: "outbound", view: Webhooks },
    { id: "transactions", title: "Transactions", icon: "exchange", view: Transactions },
    { id: "retention", title: "Retention", icon: "tray", view: Retention },
    { id: "vpns", title: "VPNs", icon: "grid", view: Vpns },
    { id: "cluster", title: "Cluster", icon: "servers", view: Cluster, serverWide: true },
  ],
};
