import { h } from "preact";
import { useState } from "preact/hooks";
import { act, child, inVpn, literal } from "../../api/semp.js";
import { can, roleHere } from "../../api/session.js";
import { route, setQuery } from "../../state/route.js";
import { button } from "../../ui/controls.js";
import { NONE, plural } from "../../ui/format.js";
import { badge, Card, hint, notice } from "../../ui/layout.js";
import { actionButton, confirmChange } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { buttonColumn, numberColumn, PagedTable, timeColumn } from "../../ui/table.js";
import { confirmDeletion, confirmRetry } from "./bulk.js";
import { Causes } from "./causes.js";
import { deathReason, ID_COLUMN, openMessage } from "./detail.js";
import { EXCEPTION_COLUMN } from "./failure.js";
import { failedOn, originName } from "./origin.js";
import { startOfBody, useMessageList } from "./payload.js";
import { retryActions } from "./retry.js";
import { MessageSearch, searchQuery } from "./search.js";

/** @param {{queue: string, origin?: import("./origin.js").Origin}} props `origin` limits the list and its actions to one endpoint */
export function DeadLetters({ queue, origin }) {
  const path = inVpn("queues", queue);
  const { cause, find, order } = route.value.query;
  const query = searchQuery(failedOn(origin), cause && `deadLetterGroupId==${literal(cause)}`);
  const page = useMessageList(path, { ...query, order });
  const [ticked, setTicked] = useState(/** @type {number[]} */ ([]));
  const ids = page.data?.rows.map((row) => row.msgId) ?? [];
  const selected = ids.filter((id) => ticked.includes(id));
  const total = page.data?.count ?? 0;
  const actions =
    selected.length > 0
      ? actionsOnSome(path, selected, ` ${selected.length} selected`)
      : total > 0 && !cause && !find && actionsOnAll(path, origin);
  const messages = h(
    Card,
    {
      title: total > 0 ? plural(total, "dead letter") : "Dead letters",
      actions: [
        cause && button("Show all causes", () => setQuery({ cause: undefined })),
        button("Newest first", () => setQuery({ order: order ? undefined : "desc" }), {
          "aria-pressed": order === "desc",
        }),
        can("operate") && actions,
      ],
    },
    can("browse") && h(MessageSearch, null),
    page.data?.rows.some((row) => row.twinMsgId) &&
      notice(
        "warning",
        "Twins are one message that failed more than once, as after a replay. Retrying both delivers it twice.",
      ),
    h(PagedTable, {
      page,
      rowKey: "msgId",
      columns: [
        can("operate") && selectionColumn(ids, selected, setTicked),
        ID_COLUMN,
        {
          title: "Origin and topic",
          cell: (row) => [
            originName(row) || NONE,
            hint(row.topic),
            startOfBody(row),
            row.twinMsgId > 0 && badge("warning", `Twin of ${row.twinMsgId}`),
          ],
        },
        {
          title: "Reason",
          cell: (row) => (row.deathReason ? badge("bad", deathReason(row)) : badge("neutral", "Published here")),
        },
        can("browse") && EXCEPTION_COLUMN,
        numberColumn("Attempts", "deathCount"),
        timeColumn("Failed", "deathTime"),
        can("operate") && buttonColumn((row) => actionsOnSome(path, [row.msgId], "")),
      ],
      empty: placeholder(
        "check",
        "No dead letters",
        "Messages appear here when they expire, are rejected or reach their delivery limit.",
      ),
    }),
    total > 0 && !can("browse") && hint(`Exceptions are shown to users with the role ${roleHere("reprise-browse")}.`),
    openMessage(path, (message) => retryActions(path, message)),
  );
  return [h(Causes, { path, origin }), messages];
}

/** @type {(ids: number[], selected: number[], select: (ids: number[]) => void) => Column} */
const selectionColumn = (ids, selected, select) => {
  /** @type {(label: string, own: number[]) => Children} */
  const checkbox = (label, own) => {
    const checked = own.every((id) => selected.includes(id));
    const onChange = () => select(checked ? selected.filter((id) => !own.includes(id)) : [...selected, ...own]);
    return h("input", { type: "checkbox", "aria-label": label, checked, onChange });
  };
  return {
    class: "select",
    title: checkbox("Select this page", ids),
    cell: ({ msgId }) => checkbox(`Select message ${msgId}`, [msgId]),
  };
};

/** @type {(label: string, title: string, run: () => Promise<string>) => Children} */
const deletion = (label, title, run) =>
  button(
    label,
    () => confirmChange({ title, body: "Deleted messages cannot be retried.", submit: "Delete", danger: true, run }),
    { class: "danger" },
  );

/**
 * @param {string} path
 * @param {number[]} ids
 * @param {string} suffix of the buttons' labels
 */
function actionsOnSome(path, ids, suffix) {
  /** @type {(action: string, done: string) => Promise<string>} */
  const each = async (action, done) => {
    /** @type {Error[]} */
    const failures = [];
    // One at a time, so that retried messages keep their order.
    for (const id of ids) await act(child(path, "msgs", id), action).catch((failure) => failures.push(failure));
    const summary = `${done} ${plural(ids.length - failures.length, "message")}.`;
    if (failures.length > 0) throw new Error(`${summary} ${failures.length} failed: ${failures[0].message}`);
    return summary;
  };
  return [
    actionButton(`Retry${suffix}`, () => each("retry", "Retried")),
    deletion(`Delete${suffix}`, `Delete ${plural(ids.length, "dead letter")}?`, () => each("delete", "Deleted")),
  ];
}

/**
 * @param {string} path
 * @param {import("./origin.js").Origin} [origin]
 */
function actionsOnAll(path, origin) {
  const letters = { path, origin: origin && originName(origin), where: failedOn(origin), selection: origin ?? {} };
  return [
    button("Retry all", () => confirmRetry(letters), { class: "primary" }),
    button("Delete all", () => confirmDeletion(letters), { class: "danger" }),
  ];
}
