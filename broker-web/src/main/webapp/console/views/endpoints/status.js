import { h } from "preact";
import { bytes, words } from "../../ui/format.js";
import { badge, bar, hint } from "../../ui/layout.js";

/** @type {Record<string, Tone>} */
export const SEVERITY_TONES = { ok: "good", info: "info", warning: "warning", critical: "bad" };

/** The `where` for the endpoints whose condition is a warning or critical. */
export const NEEDS_ATTENTION = "conditionSeverity!=ok,conditionSeverity!=info";

/** @param {Row} endpoint */
export const isReplaying = (endpoint) => ["initializing", "active", "pending-complete"].includes(endpoint.replayState);

/** @param {Row} endpoint */
export const conditionBadge = ({ condition, conditionSeverity }) =>
  badge(SEVERITY_TONES[conditionSeverity], condition === "ok" ? "OK" : words(condition));

/** @param {Row} endpoint */
export const statusBadges = (endpoint) => [
  conditionBadge(endpoint),
  isReplaying(endpoint) && [" ", badge("info", "Replaying")],
];

/** @param {Row} endpoint */
export const quota = ({ quotaBytes, quotaUsedPercent }) =>
  quotaBytes > 0 &&
  h(
    "div",
    { class: quotaUsedPercent >= 90 ? "usage high" : "usage" },
    bar("meter", "Quota used", quotaUsedPercent / 100),
    hint(`${quotaUsedPercent}% of ${bytes(quotaBytes)}`),
  );
