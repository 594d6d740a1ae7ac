import { h } from "preact";
import { beginRecovery, listRecoveries, previewRecovery, readRecovery, steerRecovery } from "../../api/recovery.js";
import { inVpn, read } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { refresh, usePolling } from "../../state/polling.js";
import { link, route, setQuery } from "../../state/route.js";
import { button, Field, Form, linkButton } from "../../ui/controls.js";
import { duration } from "../../ui/format.js";
import { Card, hint, notice } from "../../ui/layout.js";
import { confirmChange, Dialog, openDialog } from "../../ui/overlays.js";
import { whenLoaded } from "../../ui/states.js";
import { buttonColumn, numberColumn, Table, textColumn, timeColumn } from "../../ui/table.js";
import { acceptGapField } from "./gap.js";
import { LoggedMessage } from "./logged.js";

const STEP_TITLES = ["Choose the endpoints", "Stop delivery", "Restore the database", "Redo the work"];

const lines = (text = "") => [...new Set(text.split(/\r?\n/).filter((line) => line.trim()))];

/** @type {(restorePoint: string, values: Row) => Row} */
const requestOf = (restorePoint, { queues, topicEndpoints, without, keepSends, parallel, batchSize }) => ({
  restorePoint,
  queueNames: lines(queues),
  topicEndpointNames: lines(topicEndpoints),
  withoutQueueNames: lines(without),
  dropSends: !keepSends,
  parallel: Boolean(parallel),
  batchSize: Number(batchSize || 1),
});

/** @type {(point: string, step: number, content: Children) => Children} */
const stepCard = (point, step, content) =>
  h(Card, { title: `Recover from ${point}`, actions: hint(`Step ${step} of 4: ${STEP_TITLES[step - 1]}`) }, content);

const toList = (label = "Cancel") => linkButton(label, link(["replay", "points"]));

/**
 * The steps before the broker has the recovery. Its choices are kept in the address.
 * @param {{point: string}} props
 */
export function GuidedRecovery({ point }) {
  const { query } = route.value;
  return query.step === "2"
    ? stepCard(point, 2, h(Stop, { request: requestOf(point, query) }))
    : stepCard(point, 1, h(Choose, { point }));
}

/** @param {{id: string}} props */
export function RunningRecovery({ id }) {
  const loaded = usePolling(() => readRecovery(id), [inVpn(), id]);
  return whenLoaded(loaded, (recovery) => {
    const { restorePoint, state, reason } = recovery;
    if (state === "stopping")
      return stepCard(restorePoint, 2, notice("warning", `Do not restore yet. ${reason}`, abandonButton(recovery)));
    return state === "stopped"
      ? stepCard(restorePoint, 3, h(Restore, { recovery }))
      : stepCard(restorePoint, 4, [progress(recovery), risks(recovery)]);
  });
}

/** Shows nothing if there are no recoveries. */
export function RecoveryList() {
  const rows = usePolling(listRecoveries, [inVpn()]).data ?? [];
  const columns = [
    numberColumn("Recovery", "recoveryId"),
    textColumn("Restore point", "restorePoint"),
    textColumn("State", "state"),
    textColumn("Reason", "reason"),
    timeColumn("Begun", "createdTime"),
    can("configure") &&
      buttonColumn(({ recoveryId }) => linkButton("Open", link(["replay", "points"], { recovery: recoveryId }))),
  ];
  return rows.length > 0 && h(Card, { title: "Recoveries" }, h(Table, { rows, columns, rowKey: "recoveryId" }));
}

/** @param {{point: string}} props */
function Choose({ point }) {
  const path = inVpn("restorePoints", point);
  const loaded = usePolling(() => read(path), [path]);
  /** @param {Row} values */
  async function onSubmit(values) {
    await previewRecovery(requestOf(point, values));
    setQuery({ keepSends: "", parallel: "", batchSize: "", ...values, step: 2 });
  }
  /** @type {(label: string, name: string, initial: string[]) => Children} */
  const names = (label, name, initial) =>
    h(Field, { label, name, rows: 3, help: "One name per line.", defaultValue: initial.join("\n") });
  return whenLoaded(loaded, (stored) =>
    h(
      Form,
      { submit: "Show what is redone", onSubmit, secondary: toList() },
      h("p", null, "Name every endpoint whose consumers write to the database that you will restore."),
      h(
        "div",
        { class: "fields" },
        names("Queues", "queues", stored.queueNames),
        names("Topic endpoints", "topicEndpoints", stored.topicEndpointNames),
      ),
      h(Field, {
        label: "Leave out",
        name: "without",
        rows: 2,
        help: "Queues whose beans answer requests and write no rows, one per line. They go on delivering.",
      }),
      stored.applicationNames.length > 0
        ? notice("info", `The recovery restarts ${stored.applicationNames.join(", ")}, and drops what is sent again.`)
        : h(Field, { type: "checkbox", name: "keepSends", label: "Deliver again what consumers send" }),
      h(Field, {
        type: "checkbox",
        name: "parallel",
        label: "Work in parallel, because no message depends on another",
      }),
      h(Field, {
        type: "number",
        name: "batchSize",
        label: "Messages per transaction",
        help: "Batches keep the order and are much faster. Rehearse them with your application first.",
        min: 1,
        max: 1000,
        placeholder: "1",
      }),
    ),
  );
}

/** @param {{request: Row}} props */
function Stop({ request }) {
  /** @param {Row} values */
  async function onSubmit({ acceptGap }) {
    const { recoveryId } = await beginRecovery({ ...request, acceptGap: Boolean(acceptGap) });
    setQuery({ recovery: recoveryId });
  }
  return whenLoaded(usePreview(request), (preview) =>
    h(
      Form,
      { submit: "Stop delivery", onSubmit, secondary: toList() },
      plan(preview),
      h("p", null, "Delivery stops, and open transactions are awaited. Senders can continue."),
    ),
  );
}

/** @param {{recovery: Row}} props */
function Restore({ recovery }) {
  /** @param {Row} values */
  const onSubmit = ({ acceptGap }) => steerRecovery(recovery, "redo", { acceptGap: Boolean(acceptGap) }).then(refresh);
  return h(
    Form,
    { submit: "Redo the work", onSubmit, secondary: abandonButton(recovery) },
    notice("info", "Delivery stays stopped, even if you leave this page. Now restore the application's backup."),
    whenLoaded(usePreview(recovery), plan),
    h(Field, { type: "checkbox", required: true, label: "The database has been restored" }),
  );
}

/** @param {Row} recovery */
function progress(recovery) {
  const { state, reason, remainingTime } = recovery;
  const left = remainingTime > 0 ? ` About ${duration(remainingTime)} left.` : "";
  const count = `Messages redone: ${recovery.redoneMsgCount} of ${recovery.totalMsgCount}.`;
  if (recovery.differingTransactionCount > 0)
    return notice("bad", `The redo differs from the original. ${count} ${reason}`, [
      showButton(recovery.firstDifferingMsgId),
      toList("Done"),
    ]);
  switch (state) {
    case "redoing":
      return [
        notice("info", count + left, abandonButton(recovery)),
        reason && notice("warning", reason, recovery.blockingMsgId > 0 && blockingMessageButton(recovery)),
      ];
    case "failed":
      return notice(
        "bad",
        `The recovery has failed. ${reason} Delivery stays stopped until you repeat it with its restore.`,
        abandonButton(recovery),
      );
    case "complete":
      return notice(
        "good",
        `${recovery.summary ?? count} Messages that were dead-lettered while the database was broken are not redone: retry them.`,
        toList("Done"),
      );
    default:
      return notice("warning", `The recovery is ${state}. ${count} ${reason}`, toList("Done"));
  }
}

/** @type {(planOrRecovery: {risks?: Row[]}) => Children} */
const risks = (subject) => subject.risks?.map(({ text }) => notice("warning", `At risk: ${text}`));

/** @type {(msgId: number, action?: Children) => Children} */
const showButton = (msgId, action) =>
  button("Show the message", () =>
    openDialog(h(Dialog, { title: `Message ${msgId}`, wide: true }, action, h(LoggedMessage, { msgId }))),
  );

/** @param {Row} request */
const usePreview = (request) => usePolling(() => previewRecovery(request), request);

/** @param {Row} preview */
function plan(preview) {
  /** @type {Row[]} */
  const endpoints = preview.endpoints;
  /** @type {Row[]} */
  const rows = endpoints.map((row, index) => ({ ...row, index, name: row.queueName ?? row.topicEndpointName }));
  const gaps = rows.filter((row) => row.gap);
  const columns = [
    textColumn("Endpoint", "name"),
    numberColumn("To be redone", "matchingMsgCount"),
    numberColumn("Missing from the log", "missingMsgCount"),
    numberColumn("Waiting", "keptMsgCount"),
  ];
  return [
    h(Table, { rows, columns, rowKey: "index" }),
    gaps.map((row) => notice("bad", `${row.name}: ${row.gap}.`)),
    notice("warning", preview.warnings.join(" ")),
    risks(preview),
    preview.estimatedTime > 0 && notice("info", `The redo will take about ${duration(preview.estimatedTime)}.`),
    gaps.length > 0 && acceptGapField(),
  ];
}

/** @param {Row} recovery */
function blockingMessageButton(recovery) {
  const msgId = recovery.blockingMsgId;
  async function run() {
    const { skippedMsgCount } = await steerRecovery(recovery, "skip", { msgId });
    return skippedMsgCount > recovery.skippedMsgCount ? "Skipped." : "It is skipped only if its running attempt fails.";
  }
  const advice = recovery.blockingMsgFailed
    ? "Skip it only if the message itself is at fault."
    : "This message has not failed, so the next one may wait for the same reason.";
  const body = "The database will lack its work.";
  const skip = button("Skip the message", () =>
    confirmChange({ title: `Skip message ${msgId}?`, body, submit: "Skip", danger: true, run }),
  );
  return showButton(msgId, notice("warning", advice, skip));
}

/** @param {Row} recovery */
function abandonButton(recovery) {
  const run = () => steerRecovery(recovery, "cancel").then(() => "Resumed delivery.");
  const body = "If the database has been restored, it will lack work since the backup.";
  return button("Abandon", () =>
    confirmChange({ title: "Give the recovery up?", body, submit: "Resume delivery", danger: true, run }),
  );
}
