import { h } from "preact";
import { inVpn, read } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { route } from "../../state/route.js";
import { Lookup } from "../../ui/controls.js";
import { duration, plural, preciseTime, words } from "../../ui/format.js";
import { badge, Card, facts, hint } from "../../ui/layout.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { numberColumn, Paged, Table, usePagedList } from "../../ui/table.js";
import { endpointLink } from "../endpoints/consumers.js";

/** @type {Record<string, Tone>} */
const TONES = {
  acknowledged: "good",
  failed: "bad",
  "dead-lettered": "bad",
  unrouted: "warning",
  skipped: "warning",
  expired: "warning",
  deleted: "warning",
  discarded: "warning",
  retried: "info",
  replayed: "info",
  waiting: "info",
};

/** @type {Record<string, string>} */
const ID_KINDS = { correlationId: "Correlation ID", messageId: "The sender's message ID", msgId: "The broker's ID" };

/** @type {Column[]} */
const OUTCOME_COLUMNS = [
  { title: "Endpoint", cell: endpointLink },
  { title: "Outcome", cell: ({ outcome }) => badge(TONES[outcome] ?? "neutral", words(outcome)) },
  numberColumn("Failures", "failureCount"),
];

export function History() {
  const path = inVpn();
  const { id } = route.value.query;
  return whenLoaded(
    usePolling(() => read(path, { select: "maxMsgHistoryUsage,msgHistoryExpireTime" }, "config"), path),
    ({ maxMsgHistoryUsage, msgHistoryExpireTime }) => {
      if (!maxMsgHistoryUsage)
        return placeholder(
          "search",
          "This VPN keeps no message history",
          "An administrator can give it a quota under VPNs, as “Max message history usage”. " +
            "You can still search the messages of a queue, the dead letters and the replay log.",
        );
      const label = can("browse") ? "Correlation ID or message ID" : "The broker's ID of the message";
      const extent = `The history covers up to ${duration(msgHistoryExpireTime)}.`;
      return [
        h(Lookup, { label, name: "id", submit: "Find" }),
        id
          ? h(Results, { id, extent })
          : placeholder("search", "Enter an ID", `Consumed messages are found too. ${extent}`),
      ];
    },
  );
}

/** @param {{id: string, extent: string}} props */
function Results({ id, extent }) {
  return h(Paged, {
    page: usePagedList(inVpn("msgHistories"), can("browse") ? { id } : { msgId: id }),
    view: (rows) => rows.map(history),
    empty: placeholder("tray", "No message has this ID", extent),
  });
}

/** @param {Row} message */
function history({ msgId, topic, correlationId, messageId, matchedBy, summary, outcomes, events, omittedEventCount }) {
  return h(
    Card,
    { key: msgId, title: `Message ${msgId}` },
    h("strong", null, summary),
    facts({
      "Matched by": String(matchedBy)
        .split(",")
        .map((kind) => ID_KINDS[kind])
        .join(", "),
      Topic: topic,
      "Correlation ID": correlationId,
      "Message ID": messageId,
    }),
    outcomes.length > 1 && h(Table, { columns: OUTCOME_COLUMNS, rows: outcomes }),
    h("ol", { class: "events" }, events.map(event)),
    omittedEventCount > 0 && hint(`${plural(omittedEventCount, "further event")} not shown.`),
  );
}

/** @param {Row} row */
function event(row) {
  return h(
    "li",
    null,
    h("div", null, badge(TONES[row.type] ?? "neutral", words(row.type))),
    h("div", { class: "what" }, row.description),
    h("div", { class: "hint" }, preciseTime(row.timeMillis)),
  );
}
