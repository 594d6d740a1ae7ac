import { h } from "preact";
import { literal } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { route, setQuery } from "../../state/route.js";
import { button } from "../../ui/controls.js";
import { NONE } from "../../ui/format.js";
import { Card, hint } from "../../ui/layout.js";
import { buttonColumn, numberColumn, PagedTable, timeColumn, usePagedList } from "../../ui/table.js";
import { confirmDeletion, confirmRetry } from "./bulk.js";
import { deathReason } from "./detail.js";
import { failureSummary } from "./failure.js";

/**
 * The dead letters of a queue, grouped by origin and cause.
 * @param {{path: string, origin?: string}} props
 */
export function Causes({ path, origin }) {
  const page = usePagedList(`${path}/deadLetterGroups`, {
    count: 5,
    timeLimit: 3,
    where: origin && `deathEndpointName==${literal(origin)}`,
  });
  const counting = Boolean(page.data?.uncounted);
  if (page.data && !counting && page.cursors.length === 0 && !page.data.rows.some((group) => group.groupId))
    return null;
  /** @param {Row} group */
  function buttons(group) {
    const { groupId, deathEndpointName } = group;
    const shown = route.value.query.cause === groupId;
    const where = `deadLetterGroupId==${groupId}`;
    const cause = [h("p", null, `Cause ${groupId}: ${deathReason(group)}`), failureSummary(group)];
    const letters = { path, origin: deathEndpointName, where, selection: { groupId }, cause };
    return (
      groupId &&
      !counting && [
        button("Show", () => setQuery({ cause: shown ? undefined : groupId }), { "aria-pressed": shown }),
        can("operate") && button("Retry group", () => confirmRetry(letters)),
        can("operate") && button("Delete group", () => confirmDeletion(letters), { class: "danger" }),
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
        numberColumn(counting ? "Counted so far" : "Messages", "msgCount"),
        timeColumn("Latest", "lastDeathTime"),
        can("browse") && { title: "Sample", cell: (group) => failureSummary(group) || NONE },
        buttonColumn(buttons),
      ],
      empty: null,
    }),
  );
}
