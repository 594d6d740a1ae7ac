import { h } from "preact";
import { act, list } from "../../api/semp.js";
import { setQuery } from "../../state/route.js";
import { number, plural, words } from "../../ui/format.js";
import { confirmChange, perform } from "../../ui/overlays.js";

/** @param {number} [throughMsgId] */
export const aboutNewcomers = (throughMsgId) =>
  h("p", null, `Messages that arrive from now on are ${throughMsgId === undefined ? "included" : "not included"}.`);

/**
 * `where` lists what `selection` acts on. `cause` describes a group, once it has been counted.
 * @typedef {{path: string, origin?: string, where?: string, selection: Row, cause?: () => Promise<Children>}} Letters
 */

/**
 * Counts the dead letters, asks, and acts on no more than it has counted.
 * @param {Letters} letters
 * @param {{submit: string, danger?: boolean, text: string, run: (selection: Row) => Promise<string>}} action
 */
function confirmCounted({ path, origin, where, selection, cause }, { submit, danger, text, run }) {
  perform(async () => {
    const { rows, count = 0 } = await list(`${path}/msgs`, { where, order: "desc", select: "msgId", count: 1 });
    if (rows.length === 0) return "None of these dead letters is left.";
    const throughMsgId = rows[0].msgId;
    return confirmChange({
      title: `${submit} ${plural(count, "dead letter")}${origin ? ` from ${origin}` : ""}?`,
      body: [await cause?.(), h("p", null, text), aboutNewcomers(throughMsgId)],
      submit,
      danger,
      run: () => run({ ...selection, throughMsgId }).finally(() => setQuery({ cause: undefined })),
    });
  });
}

/** @param {Letters} letters */
export function confirmRetry(letters) {
  /** @param {Row} selection */
  async function run(selection) {
    const { retriedMsgCount, stayed } = await act(letters.path, "retryMsgs", selection);
    const summary = `Retried ${plural(retriedMsgCount, "message")}.`;
    const obstacles = Object.entries(stayed).map(
      ([reason, count]) => `${number(count)} (${words(reason).toLowerCase()})`,
    );
    if (obstacles.length > 0) throw new Error(`${summary} Not retried: ${obstacles.join(", ")}.`);
    return summary;
  }
  const text =
    "Each message returns to its endpoint with a new delivery count. Fix the cause first, or it will fail again.";
  confirmCounted(letters, { submit: "Retry", text, run });
}

/** @param {Letters} letters */
export function confirmDeletion(letters) {
  /** @param {Row} selection */
  const run = async (selection) =>
    `Deleted ${plural((await act(letters.path, "deleteMsgs", selection)).deletedMsgCount, "message")}.`;
  confirmCounted(letters, { submit: "Delete", danger: true, text: "Deleted messages cannot be retried.", run });
}
