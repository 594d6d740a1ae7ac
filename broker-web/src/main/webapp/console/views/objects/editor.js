import { h } from "preact";
import { VPNS } from "../../api/kinds.js";
import { useState } from "preact/hooks";
import { declaredAttributes } from "../../api/schema.js";
import { child, configure } from "../../api/semp.js";
import { can, canOnServer } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { button, Field, valueOf } from "../../ui/controls.js";
import { NONE, number, words } from "../../ui/format.js";
import { Card, facts, hint } from "../../ui/layout.js";
import { actionButton, Dialog, DialogForm, openDialog } from "../../ui/overlays.js";
import { whenLoaded } from "../../ui/states.js";
import { confirmDeletionOf, describeLosses, lossConsent, planChange } from "./losses.js";

/** @typedef {import("./losses.js").Shown} Shown */
/** @typedef {{kind: Kind, path: string}} Target `path` is the collection's */

/** @type {(target: Target, object: Row) => string} */
const objectPath = ({ kind, path }, object) => child(path, (kind.idPrefix ?? "") + object[kind.key]);

/** @param {Kind} kind */
const useAttributes = (kind) => usePolling(() => declaredAttributes(kind), kind.schema, { once: true });

/** @param {Kind} kind */
const mayCreateAndDelete = (kind) => (kind === VPNS ? canOnServer("configure") : can("configure"));

/** @param {Target} target */
export const createButton = (target) =>
  mayCreateAndDelete(target.kind) &&
  button(`New ${target.kind.noun}`, () => openDialog(h(Editor, target)), { class: "primary" });

/** @type {(target: Target, object: Row) => Children} */
export const editButton = (target, object) =>
  can("configure") && button("Edit", () => openDialog(h(Editor, { ...target, object })));

/**
 * @param {Target} target
 * @param {Row} object
 * @param {() => void} [onDeleted]
 */
export function deleteButton(target, object, onDeleted) {
  const { noun, key, deletion } = target.kind;
  const path = objectPath(target, object);
  async function run() {
    await configure("DELETE", path);
    onDeleted?.();
    return `Deleted ${noun} ${object[key]}.`;
  }
  const ask = () =>
    confirmDeletionOf(target.kind, path, {
      title: `Delete ${noun} ${object[key]}?`,
      body: deletion,
      submit: `Delete ${noun}`,
      run,
    });
  return mayCreateAndDelete(target.kind) && actionButton("Delete", ask, { class: "danger" });
}

/**
 * Creates an object or edits one. Only edited settings are sent, so secrets and concurrent changes are kept.
 * @param {Target & {object?: Row}} props
 */
function Editor({ kind, path, object }) {
  const [changes, setChanges] = useState(object ? {} : { ...kind.initial });
  const [reviewed, setReviewed] = useState(/** @type {{changes?: Row, shown?: Shown}} */ ({}));
  const shown = reviewed.changes === changes ? reviewed.shown : undefined;
  const losses = shown ? describeLosses(shown) : [];
  const form = whenLoaded(useAttributes(kind), ({ key, settings }) => {
    /** @param {Row} values */
    async function run({ name }) {
      const edited = settings.filter((setting) => setting.name in changes);
      const body = Object.fromEntries(edited.map((setting) => [setting.name, typed(setting, changes[setting.name])]));
      const plan = await planChange(
        kind,
        { [kind.key]: object?.[kind.key] ?? name, ...body },
        !object,
        shown?.lossLimit,
      );
      if (shown ? plan.lossesGrown : plan.losses.length > 0) return setReviewed({ changes, shown: plan });
      const { meta } = object
        ? await configure("PATCH", objectPath({ kind, path }, object), body)
        : await configure("POST", path, { [kind.key]: name, ...body });
      const done = object ? `Saved ${kind.noun} ${object[kind.key]}.` : `Created ${kind.noun} ${name}.`;
      const warnings = new Set([...(meta.warnings ?? []), ...plan.warnings]);
      return warnings.size > 0 ? { warning: [done, ...warnings].join(" ") } : done;
    }
    /** @param {Row} setting */
    const field = (setting) =>
      settingField(setting, changes[setting.name] ?? object?.[setting.name] ?? setting.default, (value) =>
        setChanges({ ...changes, [setting.name]: value }),
      );
    const common = settings.filter(({ name }) => kind.common?.includes(name) ?? true);
    const others = settings.filter((setting) => !common.includes(setting));
    return h(
      DialogForm,
      { submit: object ? "Save" : "Create", danger: losses.length > 0, run },
      !object &&
        h(Field, {
          label: kind.keyLabel ?? "Name",
          name: "name",
          required: true,
          autofocus: true,
          help: kind.keyLabel && key.description,
        }),
      h("div", { class: "fields" }, common.map(field)),
      others.length > 0 &&
        h("details", null, h("summary", null, "More settings"), h("div", { class: "fields" }, others.map(field))),
      lossConsent(losses),
    );
  });
  return h(
    Dialog,
    { title: object ? `Edit ${kind.noun} ${object[kind.key]}` : `New ${kind.noun}`, wide: !kind.keyLabel },
    form,
  );
}

/**
 * A number may be a word instead, as for prefetch, or have a unit, which the broker converts.
 * @param {Row} setting
 * @param {string | boolean} value
 */
function typed({ type }, value) {
  return (type === "integer" || !type) && /^\s*\d+\s*$/.test(String(value)) ? Number(value) : value;
}

/** @type {Record<string, string>} */
const UNIT_EXAMPLES = { ms: "30s", s: "12h", B: "5MB", bytes: "5MB", MB: "10GB" };

/**
 * @param {Row} setting
 * @param {string | number | boolean} value
 * @param {(value: string | boolean) => void} set
 */
function settingField(setting, value, set) {
  const label = words(setting.name) + (setting.unit ? ` (${setting.unit})` : "");
  const help = setting["x-summary"].replaceAll("`", "");
  if (setting.type === "boolean")
    return h(Field, { label, help, type: "checkbox", checked: value, onChange: () => set(!value) });
  const input = { label, help, value, onInput: (/** @type {Event} */ event) => set(valueOf(event)) };
  if (setting.enum)
    return h(Field, {
      ...input,
      options: Object.fromEntries(setting.enum.map((/** @type {string} */ word) => [word, word])),
    });
  const example = UNIT_EXAMPLES[setting.unit];
  if (example) return h(Field, { ...input, required: true, help: `${help} Also takes a unit, as in ${example}.` });
  if (setting.type === "integer")
    return h(Field, { ...input, type: "number", required: true, min: setting.minimum, max: setting.maximum });
  return h(Field, setting.writeOnly ? { ...input, type: "password", autocomplete: "new-password" } : input);
}

/**
 * @typedef {Record<string, {value: unknown, source: string}>} Overrides values that apply instead of the object's own
 * @param {{kind: Kind, object: Row, overrides?: Overrides, actions?: Children}} props
 */
export function Settings({ kind, object, overrides = {}, actions }) {
  /** @type {(setting: Row, value: any) => string} */
  const text = ({ "x-unlimited": unlimited, unit = "" }, value) => {
    if (value === 0) return value === unlimited ? "No limit" : "0";
    if (typeof value === "boolean") return value ? "Yes" : "No";
    return typeof value === "number" ? `${number(value)} ${unit}` : value || NONE;
  };
  /** @param {Row} setting */
  function shown(setting) {
    const own = text(setting, object[setting.name]);
    const override = overrides[setting.name];
    return override ? [text(setting, override.value), hint(`Set by ${override.source}. Otherwise: ${own}`)] : own;
  }
  const values = whenLoaded(useAttributes(kind), ({ settings }) =>
    facts(Object.fromEntries(settings.map((setting) => [words(setting.name), shown(setting)]))),
  );
  return h(Card, { title: "Settings", actions }, h("div", { class: "settings" }, values));
}
