import { h } from "preact";
import { can } from "../../api/session.js";
import { Card, notice } from "../../ui/layout.js";
import { placeholder } from "../../ui/states.js";
import { buttonColumn, PagedTable, usePagedList } from "../../ui/table.js";
import { createButton, deleteButton, editButton } from "./editor.js";

/**
 * Lists, creates, edits and deletes configuration objects. Objects without `columns` have only a name to show, and
 * nothing to edit. `builtIn` names the object that cannot be deleted.
 * @param {{kind: Kind, parent?: string, api?: string, columns?: Column[], href?: (name: string) => string, builtIn?: string}} props
 */
export function Collection({ kind, parent, api, columns, href, builtIn }) {
  const target = { kind, path: parent ? `${parent}/${kind.collection}` : kind.collection };
  /** @type {Column} */
  const name = {
    title: kind.keyLabel ?? "Name",
    cell: (row) => [
      href ? h("a", { href: href(row[kind.key]) }, row[kind.key]) : row[kind.key],
      row.warning && notice("warning", row.warning),
    ],
  };
  const buttons = buttonColumn((row) => [
    columns && editButton(target, row),
    row[kind.key] !== builtIn && deleteButton(target, row),
  ]);
  return h(
    Card,
    { title: kind.title, actions: createButton(target) },
    h(PagedTable, {
      page: usePagedList(target.path, {}, api),
      rowKey: kind.key,
      columns: [name, ...(columns ?? []), can("configure") && buttons],
      empty: placeholder("tray", `No ${kind.noun}s`, kind.about),
    }),
  );
}
