import { h } from "preact";
import { act, child, inVpn, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { Field, Form } from "../../ui/controls.js";
import { number, plural, words } from "../../ui/format.js";
import { badge, bar, Card, facts, hint, notice } from "../../ui/layout.js";
import { Dialog, DialogForm, openDialog } from "../../ui/overlays.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";

export function EraseForm() {
  /** @param {Row} values */
  async function onSubmit({ selector, topicFilter, ids }) {
    const vpn = inVpn();
    const criteria = {
      selector: selector || undefined,
      topicFilter: topicFilter || undefined,
      msgIds: ids ? ids.split(/[\s,]+/).filter(Boolean) : undefined,
    };
    const { erasureId } = await act(vpn, "eraseMsgs", { ...criteria, dryRun: true });
    openDialog(h(Preview, { vpn, criteria, erasureId }));
  }
  return h(
    Card,
    { title: "Erase messages" },
    h(
      Form,
      { submit: "Preview erasure", onSubmit },
      hint(
        "Removes messages from every queue, the replay log and all other places. They must meet all given criteria.",
      ),
      h(
        "div",
        { class: "fields" },
        h(Field, { label: "Selector", name: "selector", help: "Such as customerId = '4711'" }),
        h(Field, { label: "Topic filter", name: "topicFilter", help: "Such as customers/4711/>" }),
        h(Field, { label: "Message ids", name: "ids", help: "Separated by commas" }),
      ),
    ),
  );
}

/**
 * Follows a dry run, and offers the erasure once its counts are final.
 * @param {{vpn: string, criteria: Row, erasureId: string}} props
 */
function Preview({ vpn, criteria, erasureId }) {
  const path = child(vpn, "erasures", erasureId);
  const run = () => act(vpn, "eraseMsgs", criteria).then((job) => `Erasure ${job.erasureId} has started.`);
  /** @param {Row} plan */
  function question(plan) {
    const places = Object.entries(plan.msgCounts).filter(([, count]) => count > 0);
    return h(
      DialogForm,
      { submit: "Erase", danger: true, run },
      notice(
        "warning",
        `This permanently erases ${plural(plan.matchingMsgCount, "message")}. Backups keep their copies.`,
      ),
      facts(Object.fromEntries(places.map(([place, count]) => [words(place), number(count)]))),
      damage(plan),
      plan.warning && notice("warning", plan.warning),
    );
  }
  const content = whenLoaded(
    usePolling(() => read(path), path),
    (plan) => (plan.state === "complete" ? question(plan) : progress(plan)),
  );
  return h(Dialog, { title: "Erase these messages?" }, content);
}

/** @param {Row} job */
const damage = (job) =>
  job.unreadableCount > 0 && badge("warning", `${number(job.unreadableCount)} damaged and not examined`);

/** @param {Row} job */
const progress = (job) =>
  job.state === "complete"
    ? [badge("good", "Complete"), damage(job)]
    : [
        words(job.state),
        bar("progressbar", "Progress", job.progressPercent / 100),
        job.waitingFor && hint(`Waiting for: ${job.waitingFor}`),
      ];

export function Erasures() {
  return h(
    Card,
    { title: "Erasures" },
    h(PagedTable, {
      page: usePagedList(inVpn("erasures"), { where: "dryRun==false" }),
      rowKey: "erasureId",
      columns: [
        textColumn("ID", "erasureId"),
        timeColumn("Requested", "requestedTime"),
        textColumn("By", "requestedBy"),
        numberColumn("Messages", "matchingMsgCount"),
        { title: "State", cell: progress },
      ],
      empty: placeholder("tray", "No erasures were requested"),
    }),
  );
}
