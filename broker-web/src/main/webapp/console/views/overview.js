import { h } from "preact";
import { requestJson } from "../api/http.js";
import { QUEUES } from "../api/kinds.js";
import { inVpn, list, read } from "../api/semp.js";
import { usePolling } from "../state/polling.js";
import { link, route } from "../state/route.js";
import { bytes, number, words } from "../ui/format.js";
import { badge, Card, notice, Page, stats } from "../ui/layout.js";
import { whenLoaded } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { admission } from "./admin/access.js";
import { NeedsAttention } from "./endpoints/condition.js";
import { endpointColumns } from "./endpoints/list.js";
import { quota } from "./endpoints/status.js";
import { Traffic } from "./traffic.js";

/** Lists all checks, also those that do not affect readiness. An unready broker answers 503 with the same document. */
const loadHealth = () =>
  requestJson("GET", "health/ready").catch((error) => (error.body?.checks ? error.body : Promise.reject(error)));

export function Overview() {
  const path = inVpn();
  const vpn = usePolling(() => read(path), path);
  const health = usePolling(loadHealth, "health");
  const queues = usePolling(() => list(`${path}/queues`, { sort: "depth", count: 5 }), path);
  const summary =
    health.data &&
    !health.error &&
    (health.data.status === "UP" ? badge("neutral", "Server ready") : badge("bad", "Not ready"));
  return h(
    Page,
    { title: "Overview", about: `VPN ${route.value.vpn}`, actions: [vpn.data && admission(vpn.data), summary] },
    h(NeedsAttention, null),
    whenLoaded(vpn, (data) =>
      data.state === "ACTIVE"
        ? [totals(data), h(Traffic, { path })]
        : notice("bad", `This server does not serve the VPN now. Its state is ${data.state}.`),
    ),
    h(
      Card,
      { title: "Largest backlogs", actions: h("a", { href: link(["queues"], { sort: "depth" }) }, "All queues") },
      whenLoaded(queues, ({ rows }) => h(Table, { columns: endpointColumns(QUEUES), rows, rowKey: QUEUES.key })),
    ),
    h(
      Card,
      { title: "Health" },
      whenLoaded(health, ({ checks }) => h(Table, { columns: HEALTH_COLUMNS, rows: checks })),
    ),
  );
}

/** @type {Column[]} */
const HEALTH_COLUMNS = [
  { title: "Check", class: "nowrap", cell: (check) => check.name },
  { title: "Status", cell: (check) => badge(check.status === "UP" ? "good" : "bad", words(check.status)) },
  { title: "Detail", cell: (check) => check.data.detail },
];

/** @param {Row} vpn */
function totals(vpn) {
  return stats({
    "Stored messages": number(vpn.spooledMsgCount),
    "Spool usage": [
      bytes(vpn.spooledBytes),
      quota({
        quotaBytes: vpn.maxSpooledBytes,
        quotaUsedPercent: Math.floor((100 * vpn.spooledBytes) / vpn.maxSpooledBytes),
      }),
    ],
    "Published since start": number(vpn.publishedMsgs + vpn.directMsgs),
    "Live subscribers": number(vpn.subscribers),
    "Running replays": number(vpn.runningReplays),
  });
}
