import { h } from "preact";
import { VPNS } from "../../api/kinds.js";
import { link } from "../../state/route.js";
import { number } from "../../ui/format.js";
import { Page } from "../../ui/layout.js";
import { numberColumn } from "../../ui/table.js";
import { Collection } from "../objects/collection.js";
import { admission, ENABLED_COLUMN } from "./access.js";

export function Vpns() {
  const quota = numberColumn("Spool quota", "maxMsgSpoolUsage", (mb) => (mb ? `${number(mb)} MB` : "Unlimited"));
  return h(
    Page,
    { title: VPNS.title, about: VPNS.about },
    h(Collection, {
      kind: VPNS,
      api: "config",
      builtIn: "default",
      columns: [ENABLED_COLUMN, { title: "Access", cell: admission }, quota],
      href: (name) => link(["overview"], {}, name),
    }),
  );
}
