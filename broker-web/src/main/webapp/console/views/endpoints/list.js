import { h } from "preact";
import { inVpn, literal } from "../../api/semp.js";
import { link, route, setQuery } from "../../state/route.js";
import { Search, valueOf } from "../../ui/controls.js";
import { age, bytes, plural, words } from "../../ui/format.js";
import { Card, Page } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { numberColumn, PagedTable, usePagedList } from "../../ui/table.js";
import { createButton } from "../objects/editor.js";
import { NEEDS_ATTENTION, quota, statusBadges } from "./status.js";

/** What the columns and the status need. */
const FIELDS =
  "accessType,totalMsgCount,spooledBytes,oldestSpooledTime,rxMsgRate,txMsgRate,bindCount,redeliveredMsgs," +
  "condition,conditionSeverity,replayState,quotaBytes,quotaUsedPercent";

/** @type {(kind: Kind) => Column[]} */
export const endpointColumns = ({ collection, key }) => [
  { title: "Name", sort: "name", cell: (row) => h("a", { href: link([collection, row[key]]) }, row[key]) },
  { title: "Access", class: "nowrap", cell: (row) => (row.accessType === "exclusive" ? "Exclusive" : "Non-exclusive") },
  { title: "Condition", cell: statusBadges },
  { ...numberColumn("Messages", "totalMsgCount"), sort: "depth" },
  { ...numberColumn("Oldest", "oldestSpooledTime", age), sort: "age" },
  { title: "Size", class: "nowrap", cell: (row) => [bytes(row.spooledBytes), quota(row)] },
  numberColumn("In/s", "rxMsgRate"),
  numberColumn("Out/s", "txMsgRate"),
  numberColumn("Consumers", "bindCount"),
  numberColumn("Redelivered", "redeliveredMsgs"),
];

const CONDITIONS = [
  "awaiting-drain",
  "blocked",
  "commit-unfinished",
  "consumer-failing",
  "consumer-paused",
  "dead-letters",
  "disabled",
  "discarding",
  "falling-behind",
  "leftover-subscription",
  "nearly-full",
  "no-consumer",
  "no-selector-match",
  "ok",
  "refusing-sends",
  "stuck",
  "unavailable",
  "webhook-down",
];

/** @param {string} value a condition, "attention", or empty for all */
const conditionFilter = (value) =>
  h(
    "select",
    {
      "aria-label": "Filter by condition",
      value,
      onChange: (/** @type {Event} */ event) => setQuery({ condition: valueOf(event) || undefined }),
    },
    h("option", { value: "" }, "Any condition"),
    h("option", { value: "attention" }, "Needs attention"),
    CONDITIONS.map((name) => h("option", { value: name }, name === "ok" ? "OK" : words(name))),
  );

/** @param {{kind: Kind}} props */
export function Endpoints({ kind }) {
  const { search, sort = "name", condition = "" } = route.value.query;
  const path = inVpn(kind.collection);
  const where = condition === "attention" ? NEEDS_ATTENTION : condition && `condition==${literal(condition)}`;
  const page = usePagedList(path, { where, search, sort, select: `${kind.key},${FIELDS}` });
  const title = page.data?.count ? plural(page.data.count, kind.noun) : kind.title;
  return h(
    Page,
    { title: kind.title, about: kind.about, actions: createButton({ kind, path }) },
    h(
      Card,
      { title, actions: [conditionFilter(condition), h(Search, { label: "Search by name" })] },
      h(PagedTable, {
        page,
        sort,
        columns: endpointColumns(kind),
        rowKey: kind.key,
        empty: placeholder("tray", `No ${kind.noun}s${condition && " in this condition"}`),
      }),
    ),
  );
}
