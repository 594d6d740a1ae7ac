import { h } from "preact";
import { DEFAULT_DEAD_MESSAGE_QUEUE, QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { child, inVpn, list, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { linkButton } from "../../ui/controls.js";
import { number, plural, withLocalTimes } from "../../ui/format.js";
import { Card, hint, notice, toolbar } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { numberColumn, Table } from "../../ui/table.js";
import { messageActions } from "../messages/actions.js";
import { failureSummary } from "../messages/failure.js";
import { ResumeBeans } from "./consumers.js";
import { conditionBadge, NEEDS_ATTENTION, SEVERITY_TONES } from "./status.js";

const MAX_LISTED = 10;

/**
 * Says what is wrong with an endpoint. If one message is the cause, it offers to remove that message.
 * The message that a paused bean failed last is probably a good one, so then it offers to resume the bean.
 * @param {{kind: Kind, endpoint: Row}} props
 */
export function Condition({ kind, endpoint }) {
  const { [kind.key]: name, condition, conditionSeverity, conditionReason, conditionMsgId: id } = endpoint;
  if (condition === "ok") return null;
  const path = inVpn(kind.collection, name);
  const paused = Boolean(endpoint.pausedConsumer);
  return notice(
    SEVERITY_TONES[conditionSeverity],
    [h("p", null, withLocalTimes(conditionReason)), id > 0 && h(Cause, { path: child(path, "msgs", id) })],
    (id > 0 || paused) &&
      toolbar(
        id > 0 && linkButton("Open message", link([kind.collection, name, "messages"], { message: id })),
        paused ? h(ResumeBeans, { kind, name }) : messageActions(path, endpoint, id),
      ),
  );
}

/** @param {{path: string}} props */
function Cause({ path }) {
  const { data } = usePolling(() => read(path), path, { once: true });
  return data && failureSummary(data);
}

/** @param {string} vpn its path */
async function loadTroubled(vpn) {
  const select = "condition,conditionSeverity,conditionReason,totalMsgCount";
  const lists = [QUEUES, TOPIC_ENDPOINTS].map(async (kind) => {
    const { collection, key } = kind;
    /** @param {string} where */
    const load = (where) => list(`${vpn}/${collection}`, { where, select: `${key},${select}`, count: MAX_LISTED });
    const { rows, count = 0, nextCursor } = await load(NEEDS_ATTENTION);
    // Warnings must not crowd out what is critical.
    const critical = nextCursor ? (await load("conditionSeverity==critical")).rows : [];
    const rest = rows.filter((row) => !critical.some((other) => other[key] === row[key]));
    const first = [...critical, ...rest].map((row) => ({
      ...row,
      name: row[key],
      href: link(row.queueName === DEFAULT_DEAD_MESSAGE_QUEUE ? ["dead-letters"] : [collection, row[key]]),
    }));
    return { kind, count, first };
  });
  /** @param {Row} row */
  const rank = (row) => Number(row.conditionSeverity !== "critical");
  const kinds = (await Promise.all(lists)).filter(({ count }) => count > 0);
  const rows = kinds.flatMap(({ first }) => first).sort((a, b) => rank(a) - rank(b));
  return { kinds, rows: rows.slice(0, MAX_LISTED) };
}

/** @type {Column[]} */
const COLUMNS = [
  { title: "Name", cell: ({ name, href }) => h("a", { href }, name) },
  { title: "Condition", cell: conditionBadge },
  numberColumn("Messages", "totalMsgCount"),
  { title: "Reason", class: "prose", cell: (row) => withLocalTimes(row.conditionReason) },
];

/** The endpoints whose condition is a warning or critical, worst first. */
export function NeedsAttention() {
  const vpn = inVpn();
  const loaded = usePolling(() => loadTroubled(vpn), vpn);
  const kinds = loaded.data?.kinds ?? [];
  if (loaded.data && !loaded.error && kinds.length === 0) return null;
  const total = kinds.reduce((sum, { count }) => sum + count, 0);
  const actions = total > MAX_LISTED && [
    hint(`${MAX_LISTED} of ${number(total)} are shown`),
    kinds.map(({ kind, count }) =>
      h("a", { href: link([kind.collection], { condition: "attention" }) }, `List ${plural(count, kind.noun)}`),
    ),
  ];
  return h(
    Card,
    { title: "Needs attention", actions },
    whenLoaded(loaded, ({ rows }) => rows.length > 0 && h(Table, { columns: COLUMNS, rows, rowKey: "href" })),
  );
}
