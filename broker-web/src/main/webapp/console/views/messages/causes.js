import { h } from "preact";
import { act, literal } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { route, setQuery } from "../../state/route.js";
import { button } from "../../ui/controls.js";
import { NONE, number, plural, words } from "../../ui/format.js";
import { Card, hint } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { buttonColumn, numberColumn, PagedTable, timeColumn, usePagedList } from "../../ui/table.js";
import { deathReason } from "./detail.js";
import { failureSummary } from "./failure.js";

/**
 * Asks, and then retries the dead letters that `selection` describes.
 * @type {(path: string, subject: string, selection: Row) => void}
 */
export const confirmRetry = (path, subject, selection) => {
  async function run() {
    const { retriedMsgCount, stayed } = await act(path, "retryMsgs", selection);
    setQuery({ cause: undefined });
    const summary = `Retried ${plural(retriedMsgCount, "message")}.`;
    const obstacles = Object.entries(stayed).map(
      ([reason, count]) => `${number(count)} (${words(reason).toLowerCase()})`,
    );
    if (obstacles.length > 0) throw new Error(`${summary} Not retried: ${obstacles.join(", ")}.`);
    return summary;
  }
  const body =
    "Each message returns to its endpoint with a new delivery count. Fix the cause first, or it will fail again.";
  confirmChange({ title: `Retry ${subject}?`, body, submit: "Retry", run });
};

/**
 * The dead letters of a queue, grouped by origin and cause.
 * @param {{path: string, origin?: string}} props
 */
export function Causes({ path, origin }) {
  const page = usePagedList(`${path}/deadLetterGroups`, {
    count: 5,
    where: origin && `deathEndpointName==${literal(origin)}`,
  });
  if (page.data && page.cursors.length === 0 && !page.data.rows.some((group) => group.groupId)) return null;
  /** @param {Row} group */
  function buttons({ groupId, msgCount, deathEndpointName }) {
    const shown = route.value.query.cause === groupId;
    const subject = `${plural(msgCount, "dead letter")} from ${deathEndpointName}`;
    return (
      groupId && [
        button("Show", () => setQuery({ cause: shown ? undefined : groupId }), { "aria-pressed": shown }),
        can("operate") && button("Retry group", () => confirmRetry(path, subject, { groupId })),
      ]
    );
  }
  return h(
    Card,
    { title: "By cause" },
    h(PagedTable, {
      page,
      rowKey: "groupId",
      columns: [
        {
          title: "Origin",
          cell: (group) => (group.groupId ? [group.deathEndpointName, hint(deathReason(group))] : "Not grouped"),
        },
        numberColumn("Messages", "msgCount"),
        timeColumn("Latest", "lastDeathTime"),
        can("browse") && { title: "Cause", cell: (group) => failureSummary(group) || NONE },
        buttonColumn(buttons),
      ],
      empty: null,
    }),
  );
}
