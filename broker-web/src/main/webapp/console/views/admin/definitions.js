import { h } from "preact";
import { useState } from "preact/hooks";
import { request, requestJson } from "../../api/http.js";
import { inVpn } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { route } from "../../state/route.js";
import { button, Field, Form, saveFile, valueOf } from "../../ui/controls.js";
import { number, plural, words } from "../../ui/format.js";
import { badge, Card, hint, notice, Page, stats } from "../../ui/layout.js";
import { confirmChange, Dialog, openDialog, perform } from "../../ui/overlays.js";
import { Table, textColumn } from "../../ui/table.js";
import { describeLosses, lossNotices } from "../objects/losses.js";

const ALL = "SEMP/v2/config/definitions";
const MAX_ROWS = 500;
const MAX_WARNINGS = 5;
const CONFLICT_POLICIES = {
  merge: "Change only the settings that it names",
  fail: "Report a conflict",
  keep: "Keep the existing settings",
  replace: "Replace the settings",
};

/** @type {Record<string, Tone>} */
const TONES = { delete: "bad", conflict: "warning", change: "info", create: "good", keep: "neutral" };

/** @type {Column[]} */
const PLAN_COLUMNS = [
  { title: "Action", cell: (change) => badge(TONES[change.action], words(change.action)) },
  textColumn("VPN", "msgVpnName"),
  {
    title: "Object",
    cell: (change) => [change.name, hint(words(change.collection) + (change.owner ? ` of ${change.owner}` : ""))],
  },
  {
    title: "Details",
    cell: ({ attributes = [], deletedMsgCount, bindCount, consumers, owner }) => [
      attributes.map((/** @type {Row} */ { attribute, from, to }) => hint(`${attribute}: ${from ?? ""} → ${to ?? ""}`)),
      deletedMsgCount > 0 && `Deletes ${plural(deletedMsgCount, "message")}`,
      bindCount === 0 && hint(owner || deletedMsgCount ? "No consumer" : "No message and no consumer"),
      bindCount > 0 &&
        h("div", null, `${owner ? "Affects" : "Unbinds"} ${plural(bindCount, "consumer")}`, hint(consumers.join(", "))),
    ],
  },
];

export function Definitions() {
  /** @type {(label: string, path: string, file: string) => Children} */
  const download = (label, path, file) =>
    button(label, () => perform(async () => saveFile(await (await request("GET", path)).blob(), file)));
  const actions = [
    download("Export this VPN", `SEMP/v2/config/${inVpn("definitions")}`, `definitions-${route.value.vpn}.json`),
    download("Export all VPNs", ALL, "definitions.json"),
  ];
  return h(
    Page,
    { title: "Definitions", about: "The whole configuration as one JSON document." },
    h(
      Card,
      { title: "Export", actions },
      h(
        "p",
        { class: "muted" },
        "An export contains the settings that differ from their defaults. It has no messages or secrets.",
      ),
    ),
    can("configure") && h(Import, null),
  );
}

/**
 * `File.text()` would silently replace the characters of another encoding.
 * @param {File} file
 */
async function readText(file) {
  const content = new Uint8Array(await file.arrayBuffer());
  // JSON starts with an ASCII character, so UTF-16 shows even without a byte order mark.
  const [first, second] = content;
  const encoding = first === 0xfe || first === 0 ? "utf-16be" : first === 0xff || second === 0 ? "utf-16le" : "utf-8";
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    throw new Error(`${file.name} is neither UTF-8 nor UTF-16. Save it as UTF-8 and choose it again.`);
  }
}

function Import() {
  const [text, setText] = useState("");
  /** @param {Event} event */
  function openFile(event) {
    const input = /** @type {HTMLInputElement} */ (event.currentTarget);
    const file = input.files?.[0];
    // A browser reports no change if the same file is chosen again, whatever it contains by then.
    input.value = "";
    if (file)
      perform(() =>
        readText(file)
          .then(setText)
          .then(() => `Read ${file.name}.`),
      );
  }
  const loadCurrent = () => perform(async () => setText(await (await request("GET", ALL)).text()));
  /** @param {Row} values */
  const onSubmit = ({ onConflict, prune, pruneMessages }) =>
    plan(text, { onConflict, prune: Boolean(prune), pruneMessages: Boolean(pruneMessages) });
  return h(
    Card,
    { title: "Import", actions: button("Load current definitions", loadCurrent) },
    h(
      Form,
      { submit: "Show plan", onSubmit },
      h(Field, {
        label: "Document",
        rows: 12,
        required: true,
        placeholder: "Paste definitions here, or choose a file.",
        value: text,
        onInput: (/** @type {Event} */ event) => setText(valueOf(event)),
      }),
      h(
        "div",
        { class: "fields" },
        h(Field, { label: "File", type: "file", accept: ".json", onChange: openFile }),
        h(Field, { label: "If an object exists with other settings", name: "onConflict", options: CONFLICT_POLICIES }),
        h(Field, {
          label: "Delete omitted objects",
          name: "prune",
          type: "checkbox",
          help: "Only in the VPNs that the document names.",
        }),
        h(Field, { label: "Even if they contain messages", name: "pruneMessages", type: "checkbox" }),
      ),
    ),
  );
}

/**
 * @param {string} body
 * @param {Query} query
 */
async function plan(body, query) {
  // The import is conditional on this version, so it cannot make changes that the plan did not show.
  // A compressing proxy may have weakened the tag.
  const version = (await request("GET", ALL)).headers.get("ETag")?.replace(/^W\//, "") ?? "*";
  await show({ body, query, version });
}

/** @typedef {{body: string, query: Query, version: string}} Planned `version` is the configuration's when it was planned */

/** @type {(planned: Planned, options: Query) => Promise<Row>} */
const put = ({ body, query, version }, options) =>
  requestJson("PUT", ALL, { body, query: { ...query, ...options }, headers: { "If-Match": version } });

/**
 * @param {Planned} planned
 * @param {string} [lossLimit] that of the plan that was shown before
 */
async function show(planned, lossLimit) {
  const { data, meta } = await put(planned, { dryRun: true, lossLimit }).catch((error) => {
    throw error.status === 412
      ? new Error("The configuration has changed since this plan was made. Show the plan again.")
      : error;
  });
  const total = data.createCount + data.changeCount + data.deleteCount;
  const rows = Object.keys(TONES).flatMap((action) =>
    data.changes.filter((/** @type {Row} */ change) => change.action === action),
  );
  const { warnings = [] } = meta;
  const inUse = rows.filter((change) => change.bindCount > 0).length;
  const summary = [
    stats({
      Create: number(data.createCount),
      Change: number(data.changeCount),
      Delete: number(data.deleteCount),
      Unchanged: number(data.unchangedCount),
    }),
    data.problems.map((/** @type {Row} */ problem) => notice("bad", problem.description)),
    lossNotices(describeLosses(data)),
    inUse > 0 && notice("bad", `Consumers are bound to ${number(inUse)} of the objects that this deletes.`),
    warnings.slice(0, MAX_WARNINGS).map((/** @type {string} */ text) => notice("warning", text)),
    warnings.length > MAX_WARNINGS && hint("There are more warnings. The command reprise definitions plan lists them."),
    rows.length > 0 && h(Table, { columns: PLAN_COLUMNS, rows: rows.slice(0, MAX_ROWS) }),
    rows.length > MAX_ROWS && hint(`${number(rows.length - MAX_ROWS)} more are not shown.`),
  ];
  if (data.problems.length > 0 || total === 0) {
    const title = data.problems.length > 0 ? "This document cannot be applied" : "Nothing would change";
    return openDialog(h(Dialog, { title, wide: true }, summary));
  }
  // The broker refuses to destroy more than the plan has shown.
  const run = () =>
    put(planned, { lossLimit: data.lossLimit }).then(
      () => `Applied ${plural(total, "change")}.`,
      (error) => (error.status === 412 ? show(planned, data.lossLimit) : Promise.reject(error)),
    );
  confirmChange({
    title: "Apply this plan?",
    wide: true,
    body: summary,
    submit: "Apply",
    danger: data.deleteCount > 0 || data.losses.length > 0,
    run,
  });
}
