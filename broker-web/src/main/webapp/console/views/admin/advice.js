import { h } from "preact";
import { inVpn } from "../../api/semp.js";
import { Card, hint, Page, withCode } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { PagedTable, usePagedList } from "../../ui/table.js";

/** @type {Column[]} */
const COLUMNS = [
  { title: "Advice", class: "nowrap", cell: (row) => row.adviceName },
  { title: "Finding", cell: (row) => h("div", null, h("strong", null, row.subject), h("div", null, row.detail)) },
  { title: "What to do", cell: (row) => h("div", null, h("div", null, withCode(row.whatToDo)), hint(row.manualPage)) },
];

/** The broker leaves out the advice on the server for a user who may monitor only this VPN. */
export function Advice() {
  const page = usePagedList(inVpn("advice"), { count: 100 });
  const empty = placeholder("check", "No advice", "Every check that you may see has passed.");
  return h(
    Page,
    {
      title: "Advice",
      about: "What to change before production. Unlike an alarm, it may describe a deliberate choice.",
    },
    h(Card, { title: "Findings" }, h(PagedTable, { page, empty, columns: COLUMNS })),
  );
}
