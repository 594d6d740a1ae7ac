import { h } from "preact";
import { useState } from "preact/hooks";
import { requestJson } from "../../api/http.js";
import { LOG_FILTERS, REPLAY_LOGS } from "../../api/kinds.js";
import { inVpn, list } from "../../api/semp.js";
import { can, canOnServer } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { button, Field, linkButton } from "../../ui/controls.js";
import { bytes, duration, plural, time } from "../../ui/format.js";
import { badge, bar, Card, hint, notice, Page, Tabs } from "../../ui/layout.js";
import { Dialog, DialogForm, openDialog } from "../../ui/overlays.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";
import { ID_COLUMN, openMessage } from "../messages/detail.js";
import { MessageSearch, searchQuery } from "../messages/search.js";
import { Collection } from "../objects/collection.js";
import { createButton, deleteButton, editButton } from "../objects/editor.js";
import { RestorePoints } from "./points.js";
import { lossConsent } from "../objects/losses.js";
import { ReplayProgress, RunningReplays } from "./progress.js";
import { LogRange, rangeQuery } from "./range.js";
import { StartReplay } from "./start.js";

const BYTES_PER_MB = 1_000_000;

const logs = () => ({ kind: REPLAY_LOGS, path: inVpn(REPLAY_LOGS.collection) });

/** @param {Row} log */
const pathOf = (log) => inVpn(REPLAY_LOGS.collection, log.replayLogName);

/**
 * Loads the log, if there is one, and adds whether it is full, and why it is not recording.
 * @param {string} path
 */
async function loadLog(path) {
  const [log] = (await list(path)).rows;
  const full =
    log && (await list(inVpn("alarms"), { where: "active==true,alarmName==replay-log-filling" })).rows.length > 0;
  return { log: log && { ...log, full, notRecording: await whyNotRecording(log) } };
}

/** @param {Row} log */
async function whyNotRecording(log) {
  if (!log.ingressEnabled) return "the log's ingress is disabled";
  if (!log.topicFilterEnabled) return "";
  const { rows } = await list(`${pathOf(log)}/${LOG_FILTERS.collection}`, {
    where: `${LOG_FILTERS.key}!=!*`,
    count: 1,
  });
  return rows.length > 0 ? "" : "the topic filter is enabled and no filter includes a topic";
}

/** @param {{view: (log: Row) => Children}} props */
function WithLog({ view }) {
  const { path } = logs();
  const loaded = usePolling(() => loadLog(path), path);
  return whenLoaded(loaded, ({ log }) =>
    log
      ? [log.notRecording && notice("warning", `New messages are not logged, because ${log.notRecording}.`), view(log)]
      : placeholder("replay", "This VPN has no replay log", REPLAY_LOGS.about, createButton(logs())),
  );
}

/** @param {{name: string}} props the tab */
export function Replay({ name }) {
  /** @param {Row} log */
  function view(log) {
    const tabs = {
      timeline: { title: "Timeline", view: () => [h(StartReplay, { log }), h(RunningReplays, null)] },
      messages: { title: "Logged messages", view: () => h(LoggedMessages, { path: pathOf(log) }) },
      points: { title: "Restore points", view: () => h(RestorePoints, null) },
      filters: { title: "Filters", view: () => filters(log) },
    };
    return [usage(log), h(Tabs, { base: ["replay"], current: name, tabs })];
  }
  return h(
    Page,
    { title: "Replay", about: "Deliver past messages to a queue again, in their original order." },
    h(WithLog, { view }),
  );
}

/** @param {{kind: Kind, endpoint: Row}} props */
export function EndpointReplay({ kind, endpoint }) {
  const target = { collection: kind.collection, name: endpoint[kind.key] };
  return [
    endpoint.replayState !== "n/a" && h(ReplayProgress, { kind, endpoint }),
    h(WithLog, { view: (log) => h(StartReplay, { log, target }) }),
  ];
}

/** @param {Row} log */
function usage(log) {
  const quota = log.maxSpoolUsage * BYTES_PER_MB;
  const actions = [
    log.notRecording
      ? badge("warning", "Not recording")
      : badge("good", log.topicFilterEnabled ? "Recording filtered topics" : "Recording"),
    log.full && badge("info", "Full: trimming the oldest"),
    !log.egressEnabled && badge("warning", "Replays disabled"),
    can("operate") && button("Trim", () => openDialog(h(Trim, { path: pathOf(log) }))),
    editButton(logs(), log),
    (quota === 0 || canOnServer("configure")) && deleteButton(logs(), log),
  ];
  const range = log.spooledMsgCount > 0 ? ` since ${time(log.oldestSpooledTime)}` : "";
  return h(
    Card,
    { title: `Replay log “${log.replayLogName}”`, actions },
    h("div", { class: "quota" }, bar("meter", "Quota used", log.spoolUsageBytes / quota)),
    h(
      "div",
      { class: "heading" },
      `${bytes(log.spoolUsageBytes)} of ${bytes(quota)} · ${plural(log.spooledMsgCount, "message")}${range}`,
      hint(`The oldest messages are trimmed at 90%${log.maxMsgAge ? `, or after ${duration(log.maxMsgAge)}` : ""}`),
    ),
  );
}

/** @param {{path: string}} props */
function Trim({ path }) {
  const [losses, setLosses] = useState(/** @type {string[]} */ ([]));
  /** @param {Row} values */
  async function run({ before }) {
    const dryRun = losses.length === 0;
    const { data, meta } = await requestJson("PUT", `SEMP/v2/action/${path}/trimLoggedMsgs`, {
      body: JSON.stringify({ olderThanTime: new Date(before).toISOString(), dryRun }),
    });
    const messages = plural(data.trimmedMsgCount, "message");
    if (dryRun && data.trimmedMsgCount > 0) return setLosses([`This trims ${messages}.`, ...(meta.warnings ?? [])]);
    return `Trimmed ${messages}.`;
  }
  return h(
    Dialog,
    { title: "Trim the replay log" },
    h(
      DialogForm,
      { submit: "Trim", danger: true, run },
      h(Field, {
        label: "Remove messages older than",
        name: "before",
        type: "datetime-local",
        step: 1,
        required: true,
        help: "They can no longer be replayed. Messages on endpoints are not affected.",
        onInput: () => setLosses([]),
      }),
      lossConsent(losses),
    ),
  );
}

/** @param {Row} log */
function filters(log) {
  return [
    notice(
      "info",
      log.topicFilterEnabled
        ? "The topic filter is enabled. Only matching messages are logged."
        : "The topic filter is disabled in the log's settings, so every topic is logged.",
    ),
    h(Collection, { kind: LOG_FILTERS, parent: pathOf(log) }),
  ];
}

/** @param {{path: string}} props */
function LoggedMessages({ path }) {
  return h(
    Card,
    { title: "Newest first" },
    h(LogRange, null),
    can("browse") && h(MessageSearch, null),
    h(PagedTable, {
      page: usePagedList(`${path}/msgs`, {
        ...searchQuery(),
        ...rangeQuery(),
        order: "desc",
        select: "msgId,topic,size,spooledTime",
      }),
      rowKey: "msgId",
      columns: [
        ID_COLUMN,
        textColumn("Topic", "topic"),
        numberColumn("Size", "size", bytes),
        timeColumn("Received", "spooledTime"),
      ],
      empty: placeholder(
        "tray",
        Object.values(rangeQuery()).some(Boolean) ? "No messages in this range" : "The replay log is empty",
      ),
    }),
    openMessage(
      path,
      (message) =>
        can("operate") &&
        linkButton(
          "Replay after this message",
          link(["replay"], { after: message.replicationGroupMsgId, from: message.spooledTime }),
        ),
    ),
  );
}
