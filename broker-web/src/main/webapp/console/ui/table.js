import { h } from "preact";
import { useState } from "preact/hooks";
import { list } from "../api/semp.js";
import { usePolling } from "../state/polling.js";
import { route, setQuery } from "../state/route.js";
import { button } from "./controls.js";
import { age, NONE, number, time } from "./format.js";
import { hint, notice, toolbar } from "./layout.js";
import { placeholder, whenLoaded } from "./states.js";

const PAGE_SIZE = 25;

/** @type {(title: string, field: string) => Column} */
export const textColumn = (title, field) => ({ title, cell: (row) => row[field] || NONE });

/** @type {(title: string, field: string, format?: (value: number) => string) => Column} */
export const numberColumn = (title, field, format = number) => ({
  title,
  class: "number",
  cell: (row) => (field in row ? format(row[field]) : NONE),
});

/** @type {(title: string, field: string) => Column} */
export const timeColumn = (title, field) => ({
  title,
  class: "number",
  cell: (row) => (row[field] ? h("span", { title: time(row[field]) }, `${age(row[field])} ago`) : NONE),
});

/** @type {(buttons: (row: Row) => Children) => Column} */
export const buttonColumn = (buttons) => ({
  title: h("span", { class: "visually-hidden" }, "Actions"),
  class: "buttons",
  cell: (row) => toolbar(buttons(row)),
});

/** @typedef {{columns: (Column | false)[], rowKey?: string, sort?: string}} Layout `sort` makes the headers buttons */

/** @param {Layout & {rows: Row[]}} props */
export function Table({ columns, rows, rowKey, sort }) {
  const shown = columns.filter((column) => column !== false);
  /** @param {Row} row */
  const cells = (row) => shown.map((column) => cell(column, row));
  const head = h(
    "tr",
    null,
    shown.map((column) => header(column, sort)),
  );
  const body = rows.map((row) => h("tr", { key: rowKey && row[rowKey] }, cells(row)));
  return h("div", { class: "table", tabIndex: 0 }, h("table", null, h("thead", null, head), h("tbody", null, body)));
}

/**
 * On a phone, the table has no header row, and each cell shows its label.
 * @type {(column: Column, row: Row) => Children}
 */
const cell = (column, row) =>
  h(
    "td",
    { class: column.class, "data-label": typeof column.title === "string" ? column.title : undefined },
    column.cell(row),
  );

/**
 * @param {Column} column
 * @param {string} [sort]
 */
function header(column, sort) {
  if (!sort || !column.sort) return h("th", { class: column.class }, column.title);
  const direction = column.class === "number" ? "descending" : "ascending";
  return h(
    "th",
    { class: column.class, "aria-sort": column.sort === sort ? direction : "none" },
    button(column.title, () => setQuery({ sort: column.sort })),
  );
}

/**
 * Polls one page of a list. A different path or query starts at the first page.
 * @param {string} path
 * @param {Query} [query]
 * @param {string} [api]
 * @param {typeof list} [load]
 */
export function usePagedList(path, query, api, load = list) {
  const identity = JSON.stringify([path, query]);
  const [paging, setPaging] = useState({ identity, cursors: /** @type {string[]} */ ([]) });
  const cursors = paging.identity === identity ? paging.cursors : [];
  const cursor = cursors.at(-1);
  const loaded = usePolling(() => load(path, { count: PAGE_SIZE, ...query, cursor }, api), [identity, cursor], {
    isPartial: (page) => Boolean(page.uncounted),
  });
  /** @param {string[]} next */
  const setCursors = (next) => setPaging({ identity, cursors: next });
  return { ...loaded, cursors, setCursors };
}

/** @typedef {{page: ReturnType<typeof usePagedList>, empty: Children}} Paging */

/** @param {Layout & Paging} props */
export function PagedTable({ page, empty, ...layout }) {
  return h(Paged, { page, empty, view: (rows) => h(Table, { ...layout, rows }) });
}

/** @param {Paging & {view: (rows: Row[]) => Children}} props */
export function Paged({ page, empty, view }) {
  const { cursors, setCursors, data } = page;
  const { search, find } = route.value.query;
  const next = data?.nextCursor;
  const content = whenLoaded(page, ({ rows, timedOut }) => {
    const unfinished = timedOut && notice("info", "The search reached its time limit. Next continues it.");
    if (rows.length > 0 || timedOut) return [rows.length > 0 && view(rows), unfinished];
    if (cursors.length > 0) return placeholder("tray", find ? "No more matches" : "Nothing is left on this page");
    if (find) return placeholder("search", "No matches");
    return search ? placeholder("tray", "No matches", `Nothing contains “${search}”.`) : empty;
  });
  const pager = h(
    "div",
    { class: "heading" },
    hint(`Page ${cursors.length + 1}${data?.count ? ` · ${number(data.count)} in total` : ""}`),
    toolbar(
      button("Previous", () => setCursors(cursors.slice(0, -1)), { "aria-disabled": cursors.length === 0 }),
      button("Next", () => next && setCursors([...cursors, next]), { "aria-disabled": !next }),
    ),
  );
  return [data?.warnings?.map((text) => notice("warning", text)), content, (next || cursors.length > 0) && pager];
}
