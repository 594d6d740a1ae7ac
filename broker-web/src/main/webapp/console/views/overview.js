import { h } from "preact";
import { requestJson } from "../api/http.js";
import { DEFAULT_DEAD_MESSAGE_QUEUE, QUEUES } from "../api/kinds.js";
import { inVpn, list, read } from "../api/semp.js";
import { usePolling } from "../state/polling.js";
import { link, route } from "../state/route.js";
import { linkButton } from "../ui/controls.js";
import { age, bytes, number, plural, words } from "../ui/format.js";
import { badge, Card, code, notice, Page, stats } from "../ui/layout.js";
import { whenLoaded } from "../ui/states.js";
import { Table } from "../ui/table.js";
import { endpointColumns } from "./endpoints/list.js";
import { Traffic } from "./traffic.js";

/** An unhealthy broker answers 503 with the same document. */
const loadHealth = () =>
  requestJson("GET", "health").catch((error) => (error.body?.checks ? error.body : Promise.reject(error)));

export function Overview() {
  const path = inVpn();
  const vpn = usePolling(() => read(path), path);
  const health = usePolling(loadHealth, "health");
  const alarms = usePolling(() => list(`${path}/alarms`, { where: "active==true" }), path);
  const queues = usePolling(() => list(`${path}/queues`, { sort: "depth", count: 5 }), path);
  const dead = usePolling(() => read(inVpn("queues", DEFAULT_DEAD_MESSAGE_QUEUE)), path).data?.spooledMsgCount;
  const summary = [
    health.data &&
      !health.error &&
      (health.data.status === "UP" ? badge("good", "Healthy") : badge("bad", "Not ready")),
    alarms.data?.count === 0 && !alarms.error && badge("neutral", "No alarms"),
  ];
  return h(
    Page,
    { title: "Overview", about: `VPN ${route.value.vpn}`, actions: summary },
    alarms.data?.rows.map(alarm),
    dead > 0 &&
      notice(
        "warning",
        `${plural(dead, "message")} could not be delivered.`,
        linkButton("See why", link(["dead-letters"])),
      ),
    whenLoaded(vpn, (data) =>
      data.state === "ACTIVE"
        ? [totals(data), h(Traffic, { vpn: data })]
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
    "Spool usage": bytes(vpn.spooledBytes),
    "Published since start": number(vpn.publishedMsgs + vpn.directMsgs),
    "Live subscribers": number(vpn.subscribers),
    "Running replays": number(vpn.runningReplays),
  });
}

/** @param {Row} row */
function alarm({ alarmName, nodeName, subject, detail, whatToDo, since }) {
  const text = [
    h("strong", null, [words(alarmName), subject].filter(Boolean).join(": ")),
    h("p", null, `${detail} (for ${age(since)} on ${nodeName})`),
    h(
      "p",
      null,
      "What to do: ",
      String(whatToDo)
        .split("`")
        .map((part, index) => (index % 2 ? code(part) : part)),
    ),
  ];
  return notice("warning", text);
}
