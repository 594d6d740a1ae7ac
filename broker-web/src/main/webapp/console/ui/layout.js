import { Fragment, h } from "preact";
import { useEffect } from "preact/hooks";
import { link, route } from "../state/route.js";
import { withLocalTimes } from "./format.js";

/** @param {{title: string, about?: Children, parent?: string, actions?: Children, children?: Children}} props */
export function Page({ title, about, parent, actions, children }) {
  useEffect(() => {
    document.title = `${title} · Reprise`;
  }, [title]);
  const back = parent && h("a", { class: "parent", href: link([route.value.section]) }, parent);
  const heading = h("div", null, back, h("h1", null, title), about && h("p", { class: "muted" }, about));
  return h(Fragment, null, h("div", { class: "heading" }, heading, toolbar(actions)), children);
}

/** @param {{title: string, actions?: Children, children?: Children}} props */
export function Card({ title, actions, children }) {
  const heading = h("div", { class: "heading" }, h("h2", null, title), toolbar(actions));
  return h("section", { class: "card", "aria-label": title }, heading, children);
}

/**
 * Tabs that are links. The first is shown unless `current` names another.
 * @param {{base: string[], current: string, tabs: Record<string, {title: string, view: () => Children}>}} props
 */
export function Tabs({ base, current, tabs }) {
  const shown = Object.hasOwn(tabs, current) ? current : Object.keys(tabs)[0];
  const links = Object.entries(tabs).map(([id, { title }]) =>
    h("a", { href: link([...base, id]), "aria-current": id === shown && "page" }, title),
  );
  return h(
    Fragment,
    null,
    h("nav", { class: "tabs", "aria-label": "Tabs" }, links),
    h(Fragment, { key: shown }, tabs[shown].view()),
  );
}

/** @param {Children[]} children */
export const toolbar = (...children) => h("div", { class: "toolbar" }, ...children);

/** @param {Children[]} children */
export const sideBySide = (...children) => h("div", { class: "side-by-side" }, ...children);

/** @type {(tone: Tone, text: string) => Children} */
export const badge = (tone, text) => h("span", { class: `badge ${tone}` }, text);

/**
 * A plain sentence gets its times in the browser's zone.
 * @type {(tone: Tone, text: Children, action?: Children) => Children}
 */
export const notice = (tone, text, action) =>
  h(
    "div",
    { class: `notice ${tone}`, role: tone === "bad" ? "alert" : undefined },
    h("div", null, typeof text === "string" ? withLocalTimes(text) : text),
    action,
  );

/** @param {Children} text */
export const hint = (text) => h("p", { class: "hint" }, text);

/** @param {string} text */
export const code = (text) => h("code", null, text);

/** @type {(className: string, entries: Record<string, Children>) => Children} */
const descriptionList = (className, entries) =>
  h(
    "dl",
    { class: className },
    Object.entries(entries)
      .filter(([, value]) => value || value === 0)
      .map(([name, value]) => h("div", { key: name }, h("dt", null, name), h("dd", null, value))),
  );

/**
 * Large figures in a row.
 * @param {Record<string, Children>} entries
 */
export const stats = (entries) => descriptionList("stats", entries);

/**
 * Names and values; empty values are left out.
 * @param {Record<string, Children>} entries
 */
export const facts = (entries) => descriptionList("facts", entries);

/** @type {(role: "meter" | "progressbar", label: string, fraction: number) => Children} */
export const bar = (role, label, fraction) => {
  const percent = Math.min(100, 100 * (fraction || 0));
  return h(
    "div",
    { class: "bar", role, "aria-label": label, "aria-valuenow": Math.round(percent) },
    h("div", { style: { width: `${percent}%` } }),
  );
};

/**
 * Shows the parts between backticks as code.
 * @param {string} text
 */
export const withCode = (text) => text.split("`").map((part, index) => (index % 2 ? code(part) : part));
