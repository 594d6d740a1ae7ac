import { h } from "preact";
import { list } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { route, setQuery } from "../../state/route.js";
import { button } from "../../ui/controls.js";
import { NONE, plural } from "../../ui/format.js";
import { Card, hint } from "../../ui/layout.js";
import { buttonColumn, numberColumn, Paged, Table, timeColumn, usePagedList } from "../../ui/table.js";
import { confirmDeletion, confirmRetry } from "./bulk.js";
import { deathReason } from "./detail.js";
import { failureSummary, lineSummary, textSummary } from "./failure.js";
import { failedOn, originName } from "./origin.js";

/** @param {Row} line */
const textCount = (line) => line.texts.length + line.otherTextCount;

/**
 * The rows below a line: its most frequent texts, and the sum of the others.
 * @type {(line: Row) => Row[]}
 */
function textsOf(line) {
  const { texts, otherTextCount: others, groupId } = line;
  /** @type {Row[]} */
  const rows = texts.map((/** @type {Row} */ text) => ({ ...text, key: text.groupId, isText: true }));
  const msgCount = Math.max(
    others,
    rows.reduce((left, text) => left - text.msgCount, line.msgCount),
  );
  return others > 0 ? [...rows, { key: `others ${groupId}`, isText: true, others, msgCount }] : rows;
}

/**
 * A line with one text is one row.
 * @type {(line: Row) => Row[]}
 */
const rowsOf = (line) => [{ ...line, key: line.groupId }, ...(textCount(line) > 1 ? textsOf(line) : [])];

/** @param {Row} row */
function describe(row) {
  if (row.others) return hint(plural(row.others, "other text"));
  if (row.isText) return textSummary(row) || hint(`Text ${row.groupId}`);
  if (textCount(row) > 1) return lineSummary(row, plural(textCount(row), "text"));
  return failureSummary(row) || NONE;
}

/** @type {(title: string) => Column} */
const causeColumn = (title) => ({
  title,
  cell: (row) => (row.isText ? h("div", { class: "nested" }, describe(row)) : describe(row)),
});

/**
 * Reads a line's texts again, because it may have thrown others since the table was loaded.
 * @type {(path: string, line: Row) => Promise<Children>}
 */
async function currentTexts(path, shown) {
  const where = `${failedOn(shown)},groupId==${shown.groupId}`;
  const [line = shown] = (await list(`${path}/deadLetterLines`, { where })).rows;
  if (textCount(line) <= 1) return failureSummary(line);
  const columns = [causeColumn("Text"), numberColumn("Messages", "msgCount")];
  return [describe(line), h(Table, { columns, rows: textsOf(line), rowKey: "key" })];
}

/**
 * The dead letters of a queue, by origin and the line that threw, and within a line by text.
 * @param {{path: string, origin?: import("./origin.js").Origin}} props
 */
export function Causes({ path, origin }) {
  const page = usePagedList(`${path}/deadLetterLines`, {
    count: 5,
    timeLimit: 3,
    where: failedOn(origin),
  });
  const counting = Boolean(page.data?.uncounted);
  if (page.data && !counting && page.cursors.length === 0 && !page.data.rows.some((line) => line.deathReason))
    return null;
  /** @param {Row} group */
  function buttons(group) {
    const { groupId } = group;
    const shown = route.value.query.cause === groupId;
    const where = `deadLetterGroupId==${groupId}`;
    const cause = async () => [
      h("p", null, `Cause ${groupId}: ${deathReason(group)}`),
      group.isText ? failureSummary(group) : await currentTexts(path, group),
    ];
    const letters = { path, origin: originName(group), where, selection: { groupId }, cause };
    const noun = group.isText ? "text" : "group";
    return (
      groupId &&
      !counting && [
        button("Show", () => setQuery({ cause: shown ? undefined : groupId }), { "aria-pressed": shown }),
        can("operate") && button(`Retry ${noun}`, () => confirmRetry(letters)),
        can("operate") && button(`Delete ${noun}`, () => confirmDeletion(letters), { class: "danger" }),
      ]
    );
  }
  /** @type {Column[]} */
  const columns = [
    {
      title: "Origin",
      cell: (row) => !row.isText && (row.deathReason ? [originName(row), hint(deathReason(row))] : "Not grouped"),
    },
    numberColumn(counting ? "Counted so far" : "Messages", "msgCount"),
    timeColumn("Latest", "lastDeathTime"),
    causeColumn("Cause"),
    buttonColumn(buttons),
  ];
  /** @param {Row[]} lines */
  const view = (lines) => h(Table, { columns, rows: lines.flatMap(rowsOf), rowKey: "key" });
  return h(Card, { title: "By cause" }, h(Paged, { page, view, empty: null }));
}
