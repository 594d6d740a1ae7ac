import { h } from "preact";
import { inVpn, list, literal } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { button } from "../../ui/controls.js";
import { duration } from "../../ui/format.js";
import { Card, hint } from "../../ui/layout.js";
import { Dialog, openDialog } from "../../ui/overlays.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { buttonColumn, numberColumn, Table, textColumn } from "../../ui/table.js";

const SLOW_SECONDS = 5;

/** @type {Column[]} */
const COLUMNS = [
  textColumn("Bean", "activationName"),
  textColumn("Message", "msgId"),
  textColumn("Node", "nodeName"),
  textColumn("Thread", "threadName"),
  numberColumn("Running", "runningSeconds", duration),
  buttonColumn((delivery) => button("Stack", () => openDialog(h(Stack, { delivery })))),
];

/**
 * The messages that beans have had for several seconds, on all nodes.
 * @param {{where: string}} props
 */
export function SlowDeliveries({ where }) {
  const path = inVpn("runningDeliveries");
  const { data } = usePolling(
    () => list(path, { where: `${where},runningSeconds>=${SLOW_SECONDS}`, count: 10 }),
    [path, where],
  );
  return (
    data &&
    data.rows.length > 0 &&
    h(
      Card,
      { title: "Slow deliveries", actions: data.nextCursor && hint(`${data.rows.length} of ${data.count} are shown`) },
      h(Table, { columns: COLUMNS, rows: data.rows }),
    )
  );
}

/** @param {{delivery: Row}} props */
function Stack({ delivery: { msgId, nodeName, threadName } }) {
  const where = `msgId==${msgId},nodeName==${literal(nodeName)},threadName==${literal(threadName)}`;
  const loaded = usePolling(() => list(inVpn("runningDeliveries"), { where, stacks: "true" }), where, { once: true });
  return h(
    Dialog,
    { title: `${threadName} on ${nodeName}`, wide: true },
    whenLoaded(loaded, ({ rows: [running] }) =>
      running
        ? h("pre", { class: "trace", tabIndex: 0 }, running.stackTrace)
        : placeholder("tray", "The delivery has ended"),
    ),
  );
}
