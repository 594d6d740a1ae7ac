import { h } from "preact";
import { DELIVERY_POINTS, QUEUE_BINDINGS, REST_CONSUMERS } from "../../api/kinds.js";
import { act, inVpn, read } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { time, words } from "../../ui/format.js";
import { badge, hint, Page } from "../../ui/layout.js";
import { actionButton } from "../../ui/overlays.js";
import { buttonColumn, numberColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";

/** @type {Record<string, Tone>} */
const TONES = { up: "good", failing: "bad", down: "bad", paused: "warning" };

/** @param {Row} row */
const stateCell = ({ state, failingSince, lastFailureReason, lastFailureTime }) => [
  badge(TONES[state] ?? "neutral", words(state)),
  state === "failing" && hint(`Since ${time(failingSince)}`),
  lastFailureReason && hint(`Last failure: ${lastFailureReason} (${time(lastFailureTime)})`),
];

/** @param {Row} point */
function pauseOrResume({ restDeliveryPointName: name, enabled, paused }) {
  const action = paused ? "resume" : "pause";
  async function run() {
    await act(inVpn(DELIVERY_POINTS.collection, name), action);
    return `${words(action)}d ${name}.`;
  }
  return can("operate") && enabled && actionButton(words(action), run);
}

/** @param {{path: string}} props */
function PauseButton({ path }) {
  const { data } = usePolling(() => read(path), path);
  return data && pauseOrResume(data);
}

const COLUMNS = [
  { title: "State", cell: stateCell },
  numberColumn("Delivered", "ackedMsgs"),
  numberColumn("Failed", "failedMsgs"),
];

/** @param {{name: string}} props a delivery point, or empty for the list */
export function Webhooks({ name }) {
  if (!name) {
    return h(
      Page,
      { title: "Webhooks", about: "Push the messages of queues to HTTP services." },
      h(Collection, {
        kind: DELIVERY_POINTS,
        parent: inVpn(),
        columns: [...COLUMNS, buttonColumn(pauseOrResume)],
        href: (point) => link(["webhooks", point]),
      }),
    );
  }
  const parent = inVpn(DELIVERY_POINTS.collection, name);
  /** @type {Column} */
  const target = {
    title: "Target",
    cell: (row) => `${row.tlsEnabled ? "https" : "http"}://${row.remoteHost}:${row.remotePort}`,
  };
  return h(
    Page,
    { title: name, parent: "Webhooks", actions: h(PauseButton, { path: parent }) },
    h(Collection, { kind: REST_CONSUMERS, parent, columns: [target, ...COLUMNS] }),
    h(Collection, {
      kind: QUEUE_BINDINGS,
      parent,
      href: (queue) => link(["queues", queue]),
      columns: [{ title: "Path", cell: (row) => row.postRequestTarget || "/" }, ...COLUMNS],
    }),
  );
}
