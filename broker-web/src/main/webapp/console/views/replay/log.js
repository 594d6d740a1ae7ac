import { h } from "preact";
import { LOG_FILTERS, REPLAY_LOGS } from "../../api/kinds.js";
import { act, inVpn, list } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { button, Field, linkButton } from "../../ui/controls.js";
import { bytes, plural, time } from "../../ui/format.js";
import { badge, bar, Card, hint, notice, Page, Tabs } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";
import { ID_COLUMN, openMessage } from "../messages/detail.js";
import { MessageSearch, searchQuery } from "../messages/search.js";
import { Collection } from "../objects/collection.js";
import { createButton, deleteButton, editButton } from "../objects/editor.js";
import { RestorePoints } from "./points.js";
import { ReplayProgress, RunningReplays } from "./progress.js";
import { StartReplay } from "./start.js";

const BYTES_PER_MB = 1_000_000;

const logs = () => ({ kind: REPLAY_LOGS, path: inVpn(REPLAY_LOGS.collection) });

/** @param {Row} log */
const pathOf = (log) => inVpn(REPLAY_LOGS.collection, log.replayLogName);

/** @param {{view: (log: Row) => Children}} props */
function WithLog({ view }) {
  const { path } = logs();
  const loaded = usePolling(() => list(path), path);
  return whenLoaded(loaded, ({ rows: [log] }) =>
    log ? view(log) : placeholder("replay", "This VPN has no replay log", REPLAY_LOGS.about, createButton(logs())),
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
    log.ingressEnabled ? badge("good", "Recording") : badge("warning", "Not recording"),
    !log.egressEnabled && badge("warning", "Replays disabled"),
    can("operate") && button("Trim", () => trim(log)),
    editButton(logs(), log),
    deleteButton(logs(), log),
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
      hint("The oldest messages are trimmed at 90%"),
    ),
  );
}

/** @param {Row} log */
function trim(log) {
  const path = pathOf(log);
  confirmChange({
    title: "Trim the replay log",
    body: h(Field, {
      label: "Remove messages older than",
      name: "before",
      type: "datetime-local",
      step: 1,
      required: true,
      help: "They can no longer be replayed. Messages on endpoints are not affected.",
    }),
    submit: "Trim",
    danger: true,
    async run({ before }) {
      const { trimmedMsgCount } = await act(path, "trimLoggedMsgs", { olderThanTime: new Date(before).toISOString() });
      return `Trimmed ${plural(trimmedMsgCount, "message")}.`;
    },
  });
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
    can("browse") && h(MessageSearch, null),
    h(PagedTable, {
      page: usePagedList(`${path}/msgs`, { ...searchQuery(), order: "desc", select: "msgId,topic,size,spooledTime" }),
      rowKey: "msgId",
      columns: [
        ID_COLUMN,
        textColumn("Topic", "topic"),
        numberColumn("Size", "size", bytes),
        timeColumn("Received", "spooledTime"),
      ],
      empty: placeholder("tray", "The replay log is empty"),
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
