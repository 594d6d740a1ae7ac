import { h } from "preact";
import { withLocalTimes } from "./format.js";
import { icon } from "./icons.js";
import { notice } from "./layout.js";

/** @type {(symbol: import("./icons.js").IconName, title: string, text?: string, action?: Children) => Children} */
export const placeholder = (symbol, title, text, action) =>
  h("div", { class: "placeholder" }, icon(symbol), h("strong", null, title), text && h("p", null, text), action);

/** @param {string} text */
export const forbidden = (text) => placeholder("lock", "You do not have access", text);

/**
 * Shows data, or the loading or failure state that stands in for it. Data stays visible during an outage, so that
 * input in progress is not lost.
 * @template T
 * @param {Loaded<T>} loaded
 * @param {(data: T) => Children} view
 * @returns {Children}
 */
export function whenLoaded({ data, error }, view) {
  if (error && !(error.isOutage && data !== undefined)) return failure(error);
  if (data === undefined) return h("div", { class: "loading", role: "status", "aria-label": "Loading" });
  return [error && h("div", { class: "stale" }, notice("warning", `Not up to date. ${error.message}`)), view(data)];
}

/** @param {import("../api/http.js").ApiError} error */
function failure(error) {
  const text = withLocalTimes(error.message);
  if (error.status === 403) return forbidden(text);
  if (error.isNotFound) return placeholder("tray", "Not found", text);
  if (error.isOutage) return placeholder("plug", "Waiting for the broker", text);
  return placeholder("warning", "This could not be loaded", text);
}
