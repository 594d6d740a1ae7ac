import { h } from "preact";
import { useState } from "preact/hooks";
import { serverNow } from "../../api/http.js";
import { QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { act, inVpn, list } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link, route, setQuery } from "../../state/route.js";
import { button, Field, Form, valueOf } from "../../ui/controls.js";
import { localInput, number, plural, time } from "../../ui/format.js";
import { Card, code, facts, notice, stats } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { acceptGapField } from "./gap.js";
import { Timeline } from "./timeline.js";

const PRESET_SECONDS = { "Last 15 minutes": 900, "Last hour": 3600, "Last 24 hours": 86_400, "Whole log": undefined };

/** @type {Record<string, boolean | undefined>} */
const KEEP_BACKLOG = { merge: undefined, keep: true, replace: false };

/** @param {string} [text] */
const seconds = (text = "") => (/^\d{1,11}$/.test(text) ? Number(text) : undefined);

/**
 * Chooses a range, which is kept in the address. The form asks for the endpoint unless it is given.
 * @param {{log: Row, target?: {collection: string, name: string}}} props
 */
export function StartReplay({ log, target }) {
  const { query } = route.value;
  const [from, to, since] = [seconds(query.from), seconds(query.to), seconds(query.since)];
  const byConsumption = query.by === "consumed" && !query.after;
  const [preset, setPreset] = useState(from || to || query.after ? "" : "Whole log");
  // The time fields are recreated after a pick. Writing to them while the user types would reset their segments.
  const [picks, setPicks] = useState(0);
  /** @type {(range: Query, presetName?: string) => void} */
  const pick = (range, presetName = "") => {
    setQuery({ ...range, after: undefined });
    setPreset(presetName);
    setPicks(picks + 1);
  };
  const presets = Object.entries(PRESET_SECONDS).map(([name, span]) =>
    button(name, () => pick({ since: span, from: span && serverNow() - span, to: undefined }, name), {
      "aria-pressed": preset === name,
    }),
  );
  const timeline = h(Timeline, { log, since, from, to, onPick: (start, end) => pick({ from: start, to: end }) });
  if (!can("operate")) return h(Card, { title: "Timeline", actions: presets }, timeline);

  /** @param {Query} range */
  function onEdit(range) {
    setQuery(range);
    setPreset("");
  }
  /** @param {Row} values */
  function onSubmit({ collection, name, rate, selector, backlog }) {
    // The broker rejects a start before the log was created. Here that means from its creation.
    const fromTime = from && Math.max(from, log.createdTime);
    const published = { ...(query.after ? { afterMsg: query.after } : { fromTime }), toTime: to };
    const consumed = { consumedAfter: from, consumedBefore: to ?? (from ? undefined : serverNow() + 1) };
    const request = {
      ...(byConsumption ? consumed : published),
      ratePerSecond: Number(rate),
      selector: selector.trim() || undefined,
      keepBacklog: byConsumption || KEEP_BACKLOG[backlog],
    };
    const isEarly = !byConsumption && !query.after && fromTime !== from;
    return preview(target ?? { collection, name }, request, isEarly ? log.createdTime : undefined);
  }
  return h(
    Card,
    { title: "Start a replay", actions: presets },
    timeline,
    h(
      Form,
      { submit: "Preview replay", onSubmit },
      h(
        "div",
        { class: "fields three" },
        query.after
          ? h(Field, { label: "After message", readOnly: true, value: query.after })
          : h(TimeField, {
              key: `from${picks}`,
              label: "From",
              help: "Empty starts at the oldest message.",
              initial: from,
              onEdit: (value) => onEdit({ from: value }),
            }),
        h(TimeField, {
          key: `to${picks}`,
          label: "To",
          help: "Empty ends at the newest message.",
          initial: to,
          onEdit: (value) => onEdit({ to: value }),
        }),
        h(Field, { label: "Messages per second", name: "rate", type: "number", min: 1, placeholder: "No limit" }),
        !target && h(EndpointPicker, null),
        !query.after &&
          h(Field, {
            label: "Select by the time of",
            options: { published: "Publication", consumed: "Consumption" },
            help: "Consumption repeats what this endpoint acknowledged.",
            value: byConsumption ? "consumed" : "published",
            onChange: (/** @type {Event} */ event) => setQuery({ by: valueOf(event) }),
          }),
        h(Scope, { alwaysKeeps: byConsumption }),
      ),
    ),
  );
}

/** @param {{label: string, help: string, initial?: number, onEdit: (unixSeconds?: number) => void}} props */
function TimeField({ label, help, initial, onEdit }) {
  const [defaultValue] = useState(initial ? localInput(initial) : "");
  /** @param {Event} event */
  const onInput = (event) => onEdit(Date.parse(valueOf(event)) / 1000 || undefined);
  return h(Field, {
    label,
    help,
    type: "datetime-local",
    step: 1,
    min: "2000-01-01T00:00",
    max: "2999-01-01T00:00",
    defaultValue,
    onInput,
  });
}

/** @param {{alwaysKeeps: boolean}} props */
function Scope({ alwaysKeeps }) {
  const [chosen, setChosen] = useState("merge");
  return [
    h(Field, {
      label: "Only messages that match",
      name: "selector",
      placeholder: "customer = 42",
      help: "A message selector. Empty replays all.",
    }),
    h(Field, {
      label: "Waiting messages",
      name: "backlog",
      options: { merge: "Deliver them in order", keep: "Hold them until the range is added", replace: "Discard them" },
      disabled: alwaysKeeps,
      value: alwaysKeeps ? "keep" : chosen,
      onChange: (/** @type {Event} */ event) => setChosen(valueOf(event)),
    }),
  ];
}

function EndpointPicker() {
  const [kind, setKind] = useState(QUEUES);
  const [search, setSearch] = useState("");
  const path = inVpn(kind.collection);
  const matches = usePolling(() => list(path, { search, select: kind.key, count: 20 }), [path, search], { once: true });
  return [
    h(Field, {
      label: "Replay to",
      name: "collection",
      options: { queues: "Queue", topicEndpoints: "Topic endpoint" },
      onChange: (/** @type {Event} */ event) =>
        setKind(valueOf(event) === QUEUES.collection ? QUEUES : TOPIC_ENDPOINTS),
    }),
    h(Field, {
      label: "Name",
      name: "name",
      required: true,
      list: "endpoints",
      placeholder: `Choose a ${kind.noun}`,
      onInput: (/** @type {Event} */ event) => setSearch(valueOf(event)),
    }),
    h(
      "datalist",
      { id: "endpoints" },
      matches.data?.rows.map((row) => h("option", { value: row[kind.key] })),
    ),
  ];
}

/**
 * Shows the counts of a dry run, and starts the replay once they are confirmed.
 * @param {{collection: string, name: string}} target
 * @param {Row} request
 * @param {number} [unloggedBefore] when the log was created, if the chosen start is earlier
 */
async function preview({ collection, name }, request, unloggedBefore) {
  const path = inVpn(collection, name);
  const progress = link([collection, name, "replay"], route.value.query);
  const counts = await act(path, "startReplay", { ...request, dryRun: true });
  const discards = request.keepBacklog === false;
  const lost = counts.discardedMsgCount;
  const removes = lost > 0 || counts.replacedMsgCount > 0;
  const { consumedAfter, consumedBefore } = request;
  const byConsumption = Boolean(consumedAfter || consumedBefore);
  const body = [
    stats({
      ...(byConsumption
        ? { "Missing from the log": number(counts.missingMsgCount) }
        : { "In the range": number(counts.loggedMsgCount) }),
      "To be replayed": number(counts.matchingMsgCount),
      ...(discards ? { "Never delivered": number(lost) } : { Kept: number(counts.keptMsgCount) }),
      ...(counts.replacedMsgCount > 0 && { "Removed with the earlier replay": number(counts.replacedMsgCount) }),
    }),
    notice(
      lost > 0 ||
        counts.replacesReplay ||
        counts.hasGap ||
        counts.rejection ||
        counts.brokenRestorePointNames?.length > 0
        ? "bad"
        : "neutral",
      counts.summary,
    ),
    facts({
      "First message": time(counts.fromTime),
      End: !byConsumption && (request.toTime ? time(request.toTime) : "The newest message"),
      "Consumed after": consumedAfter && time(consumedAfter),
      "Consumed before": consumedBefore && time(consumedBefore),
      Selector: request.selector && code(request.selector),
    }),
    counts.matchingMsgCount === 0 &&
      !byConsumption &&
      notice(
        "warning",
        `No message in this range matches the endpoint's subscriptions${request.selector ? " and the selector" : ""}` +
          (counts.keptMsgCount > 0 ? ", apart from any that are still waiting." : "."),
      ),
    unloggedBefore &&
      notice("warning", `The log was created at ${time(unloggedBefore)}, and lacks what was published before then.`),
    counts.topicFilterRemark && notice("info", counts.topicFilterRemark),
    counts.hasGap && acceptGapField(),
    lost > 0 && h(Field, { type: "checkbox", required: true, label: `Discard ${plural(lost, "message")}` }),
  ];
  async function run() {
    const { discardThroughMsgId, discardCheck } = counts;
    const limits = discards ? { discardThroughMsgId, discardCheck } : {};
    await act(path, "startReplay", { ...request, ...limits, acceptGap: counts.hasGap });
    location.assign(progress);
    return `Started a replay to ${name}.`;
  }
  confirmChange({ title: `Replay to ${name}?`, body, submit: "Start replay", danger: removes, run });
}
