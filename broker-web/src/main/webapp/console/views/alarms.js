import { h } from "preact";
import { list } from "../api/semp.js";
import { usePolling } from "../state/polling.js";
import { link, route } from "../state/route.js";
import { age, plural, words } from "../ui/format.js";
import { hint, notice, withCode } from "../ui/layout.js";
import { SEVERITY_TONES } from "./endpoints/status.js";

/** A full replay log is normal, and the Replay page shows it. */
const NOTEWORTHY = "active==true,alarmName!=replay-log-filling";
const ALWAYS_SHOWN = 3;
const ORDER = ["critical", "warning", "info"];

/** @type {Record<string, (name: string) => string[]>} */
const VIEWS = {
  queue: (name) => ["queues", name],
  topicEndpoint: (name) => ["topicEndpoints", name],
  replayLog: () => ["replay"],
  activation: () => ["clients", "beans"],
  restDeliveryPoint: (name) => ["webhooks", name],
  listener: () => ["clients", "connections"],
  transaction: () => ["transactions"],
  node: () => ["cluster"],
};

/** Returns one page of alarms, and the critical ones beyond it. */
async function loadAlarms() {
  const { rows, count, nextCursor } = await list("alarms", { where: NOTEWORTHY });
  const all = nextCursor
    ? [
        ...(await list("alarms", { where: "active==true,severity==critical" })).rows,
        ...rows.filter(({ severity }) => severity !== "critical"),
      ]
    : rows;
  all.sort((a, b) => ORDER.indexOf(a.severity) - ORDER.indexOf(b.severity));
  return { all, total: count ?? all.length };
}

/** The active alarms of all VPNs, worst first. */
export function Alarms() {
  const { data } = usePolling(loadAlarms, "alarms");
  if (!data?.total) return null;
  const { all, total } = data;
  return h(
    "section",
    { class: "alarms", "aria-label": "Alarms" },
    all.slice(0, ALWAYS_SHOWN).map(alarm),
    total > ALWAYS_SHOWN &&
      h(
        "details",
        null,
        h("summary", null, plural(total - ALWAYS_SHOWN, "more alarm")),
        h("div", { class: "alarms" }, all.slice(ALWAYS_SHOWN).map(alarm)),
        total > all.length && hint(`${all.length} of ${total} are shown. The command reprise status lists all.`),
      ),
  );
}

/** @param {Row} row */
function alarm({
  alarmName,
  msgVpnName,
  nodeName,
  severity,
  subject,
  subjectType,
  subjectName,
  detail,
  whatToDo,
  since,
}) {
  const place =
    subjectType === "msgVpn" && !subject
      ? [`VPN ${msgVpnName}`]
      : [subjectName || subject, (!subject || msgVpnName !== route.value.vpn) && `VPN ${msgVpnName}`];
  const text = h(
    "details",
    null,
    h("summary", null, h("strong", null, `${words(severity)}: `), words(alarmName)),
    h("p", null, `${detail} (for ${age(since)} on ${nodeName})`),
    h("p", null, "What to do: ", withCode(whatToDo)),
  );
  const href = link(VIEWS[subjectType]?.(subjectName) ?? ["overview"], {}, msgVpnName);
  return h(
    "div",
    { key: [alarmName, msgVpnName, nodeName, subject].join() },
    notice(SEVERITY_TONES[severity], text, h("a", { href }, place.filter(Boolean).join(" in "))),
  );
}
