import { h } from "preact";
import { DIVERTS } from "../../api/kinds.js";
import { inVpn } from "../../api/semp.js";
import { Page } from "../../ui/layout.js";
import { textColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";
import { ENABLED_COLUMN } from "./access.js";

/** @type {Column[]} */
const COLUMNS = [
  ENABLED_COLUMN,
  textColumn("Source", "sourceTopic"),
  textColumn("Target", "targetTopic"),
  { title: "Effect", cell: (row) => (row.exclusive ? "Redirects" : "Copies") },
  textColumn("Selector", "selector"),
];

export function Diverts() {
  return h(
    Page,
    { title: DIVERTS.title, about: DIVERTS.about },
    h(Collection, { kind: DIVERTS, parent: inVpn(), columns: COLUMNS }),
  );
}
