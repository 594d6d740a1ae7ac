import { h } from "preact";
import { inVpn } from "../../api/semp.js";
import { link, route } from "../../state/route.js";
import { Search } from "../../ui/controls.js";
import { age, bytes, plural } from "../../ui/format.js";
import { Card, Page } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { numberColumn, PagedTable, usePagedList } from "../../ui/table.js";
import { createButton } from "../objects/editor.js";
import { quota, statusBadges } from "./status.js";

/** What the columns and the status need. */
const FIELDS =
  "totalMsgCount,spooledBytes,oldestSpooledTime,rxMsgRate,txMsgRate,bindCount,redeliveredMsgs," +
  "condition,conditionSeverity,replayState,quotaBytes,quotaUsedPercent";

/** @type {(kind: Kind) => Column[]} */
export const endpointColumns = ({ collection, key }) => [
  { title: "Name", sort: "name", cell: (row) => h("a", { href: link([collection, row[key]]) }, row[key]) },
  { title: "Condition", cell: statusBadges },
  { ...numberColumn("Messages", "totalMsgCount"), sort: "depth" },
  { ...numberColumn("Oldest", "oldestSpooledTime", age), sort: "age" },
  { title: "Size", class: "nowrap", cell: (row) => [bytes(row.spooledBytes), quota(row)] },
  numberColumn("In/s", "rxMsgRate"),
  numberColumn("Out/s", "txMsgRate"),
  numberColumn("Consumers", "bindCount"),
  numberColumn("Redelivered", "redeliveredMsgs"),
];

/** @param {{kind: Kind}} props */
export function Endpoints({ kind }) {
  const { search, sort = "name" } = route.value.query;
  const path = inVpn(kind.collection);
  const page = usePagedList(path, { search, sort, select: `${kind.key},${FIELDS}` });
  const title = page.data?.count ? plural(page.data.count, kind.noun) : kind.title;
  return h(
    Page,
    { title: kind.title, about: kind.about, actions: createButton({ kind, path }) },
    h(
      Card,
      { title, actions: h(Search, { label: "Search by name" }) },
      h(PagedTable, {
        page,
        sort,
        columns: endpointColumns(kind),
        rowKey: kind.key,
        empty: placeholder("tray", `No ${kind.noun}s`),
      }),
    ),
  );
}
