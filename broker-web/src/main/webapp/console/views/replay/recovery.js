import { h } from "preact";
import { Recovery } from "../../api/recovery.js";
import { inVpn, read } from "../../api/semp.js";
import { refresh, usePolling } from "../../state/polling.js";
import { link, route, setQuery } from "../../state/route.js";
import { button, Field, Form, linkButton } from "../../ui/controls.js";
import { time } from "../../ui/format.js";
import { Card, hint, notice } from "../../ui/layout.js";
import { confirmChange, perform } from "../../ui/overlays.js";
import { whenLoaded } from "../../ui/states.js";
import { numberColumn, Table, textColumn } from "../../ui/table.js";
import { acceptGapField, hasGap } from "./gap.js";
import { ReplayProgress } from "./progress.js";

const STEP_TITLES = ["Choose the endpoints", "Stop delivery", "Restore the database", "Redo the work"];

/** @typedef {{recovery: Recovery, stored: Row, endpoints: Row[]}} StepProps `stored` is the restore point */

const lines = (text = "") => [...new Set(text.split(/\r?\n/).filter((line) => line.trim()))];

/** @type {(point: string, values: Row) => Recovery} */
const recoveryOf = (point, { queues, topicEndpoints }) =>
  new Recovery(inVpn(), point, { queueNames: lines(queues), topicEndpointNames: lines(topicEndpoints) });

/**
 * The step and the endpoints are kept in the address, so that a reload during a long restore loses nothing.
 * @param {{point: string}} props
 */
export function GuidedRecovery({ point }) {
  const { query } = route.value;
  const recovery = recoveryOf(point, query);
  const step = recovery.targets.length > 0 && /^[1-4]$/.test(query.step ?? "") ? Number(query.step) : 1;
  const paths = [inVpn("restorePoints", point), ...recovery.targets.map(({ path }) => path)];
  const loaded = usePolling(() => Promise.all(paths.map((path) => read(path))), [paths, step]);
  return h(
    Card,
    { title: `Recover from ${point}`, actions: hint(`Step ${step} of 4: ${STEP_TITLES[step - 1]}`) },
    whenLoaded(loaded, ([stored, ...endpoints]) =>
      h([Choose, Stop, Restore, Redo][step - 1], { recovery, stored, endpoints }),
    ),
  );
}

const toList = (label = "Cancel") => linkButton(label, link(["replay", "points"]));

/** @param {StepProps} props */
function Choose({ recovery, stored }) {
  /** @param {Row} values */
  async function onSubmit(values) {
    const { targets } = recoveryOf(recovery.point, values);
    if (targets.length === 0) throw new Error("Name at least one queue or topic endpoint.");
    await Promise.all(targets.map(({ path }) => read(path)));
    setQuery({ ...values, step: 2 });
  }
  /** @type {(label: string, name: string, initial: string[]) => Children} */
  const names = (label, name, initial) =>
    h(Field, { label, name, rows: 3, help: "One name per line.", defaultValue: initial.join("\n") });
  return h(
    Form,
    { submit: "Show what is redone", onSubmit, secondary: toList() },
    h("p", null, "Name every endpoint whose consumers write to the database that you will restore."),
    h(
      "div",
      { class: "fields" },
      names("Queues", "queues", stored.queueNames),
      names("Topic endpoints", "topicEndpoints", stored.topicEndpointNames),
    ),
  );
}

/** @param {StepProps} props */
function Stop({ recovery, endpoints }) {
  const onSubmit = () =>
    recovery
      .stop()
      .then(() => setQuery({ step: 3 }))
      .finally(refresh);
  const secondary = endpoints.every((endpoint) => endpoint.egressEnabled) ? toList() : abandonButton(recovery);
  return whenLoaded(usePreview(recovery), (rows) =>
    h(
      Form,
      { submit: "Stop delivery", onSubmit, secondary },
      plan(rows),
      h("p", null, "Delivery stops, and open transactions are awaited. Senders can continue."),
    ),
  );
}

/** @param {StepProps} props */
function Restore({ recovery, stored, endpoints }) {
  const preview = usePreview(recovery);
  if (endpoints.some((endpoint) => endpoint.egressEnabled)) {
    return notice(
      "bad",
      "Delivery has been resumed. Stop it before you restore the database.",
      button("Back", () => setQuery({ step: 2 })),
    );
  }
  /** @param {Row} values */
  async function onSubmit({ acceptGap }) {
    await recovery.replay(Boolean(acceptGap));
    setQuery({ step: 4 });
    perform(() => recovery.resume());
  }
  return whenLoaded(preview, (rows) =>
    h(
      Form,
      { submit: "Replay and resume", onSubmit, secondary: abandonButton(recovery) },
      notice(
        "info",
        `Delivery stays stopped, even if you leave this page. Now restore the application's backup of ${time(stored.createdTime)}.`,
      ),
      plan(rows),
      h(Field, { type: "checkbox", required: true, label: "The database has been restored" }),
      rows.some(hasGap) && acceptGapField(),
    ),
  );
}

/** @param {StepProps} props */
function Redo({ recovery, endpoints }) {
  const isStopped = endpoints.some((endpoint) => !endpoint.egressEnabled);
  const isComplete = endpoints.every((endpoint) => endpoint.replayState === "complete");
  return [
    isStopped &&
      notice(
        "warning",
        "Delivery is still stopped.",
        button("Resume delivery", () => perform(() => recovery.resume())),
      ),
    !isStopped &&
      isComplete &&
      notice(
        "good",
        "The recovery is complete. Messages that were dead-lettered while the database was broken are not redone: retry them.",
        toList("Done"),
      ),
    recovery.targets.map(({ kind, path }, index) => h(ReplayProgress, { key: path, kind, endpoint: endpoints[index] })),
  ];
}

/** @param {Recovery} recovery */
const usePreview = (recovery) => usePolling(() => recovery.preview(), recovery);

/** @param {Row[]} rows the dry run of each endpoint */
function plan(rows) {
  const columns = [
    textColumn("Endpoint", "name"),
    numberColumn("To be redone", "matchingMsgCount"),
    numberColumn("Missing from the log", "missingMsgCount"),
    numberColumn("Waiting", "keptMsgCount"),
  ];
  return [
    h(Table, { rows, columns, rowKey: "path" }),
    rows.filter(hasGap).map((row) => notice("bad", `${row.name}: ${row.summary}`)),
    notice(
      "warning",
      "Consumers send their outputs again. The broker drops a repeated message only if it has a duplicate id that the broker still remembers.",
    ),
  ];
}

/** @param {Recovery} recovery */
function abandonButton(recovery) {
  const list = link(["replay", "points"]);
  async function run() {
    await recovery.resume();
    location.assign(list);
    return "Resumed delivery.";
  }
  const body = "If the database has been restored, it will lack the work since the backup.";
  return button("Abandon", () =>
    confirmChange({ title: "Resume without a replay?", body, submit: "Resume delivery", danger: true, run }),
  );
}
