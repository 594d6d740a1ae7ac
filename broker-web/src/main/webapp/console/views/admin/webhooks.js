import { h } from "preact";
import { DELIVERY_POINTS, QUEUE_BINDINGS, REST_CONSUMERS } from "../../api/kinds.js";
import { inVpn } from "../../api/semp.js";
import { link } from "../../state/route.js";
import { badge, hint, Page } from "../../ui/layout.js";
import { numberColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";

/** @param {Row} row */
function state({ enabled, up, lastFailureReason }) {
  if (enabled === false) return badge("neutral", "Disabled");
  return [up ? badge("good", "Up") : badge("bad", "Down"), hint(lastFailureReason)];
}

const COLUMNS = [
  { title: "State", cell: state },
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
        columns: COLUMNS,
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
    { title: name, parent: "Webhooks" },
    h(Collection, { kind: REST_CONSUMERS, parent, columns: [target, ...COLUMNS] }),
    h(Collection, {
      kind: QUEUE_BINDINGS,
      parent,
      href: (queue) => link(["queues", queue]),
      columns: [{ title: "Path", cell: (row) => row.postRequestTarget || "/" }, ...COLUMNS],
    }),
  );
}
