import { h } from "preact";
import { hint, notice } from "../../ui/layout.js";

/** @param {string} className */
const simpleName = (className) => className.split(".").at(-1);

/** @param {string} frame */
const withoutPackage = (frame) => frame.replace(/^[^(]*\.(?=[^.(]+\.[^.(]+\()/, "");

/** @param {Row} row a message, or a group of dead letters */
export const hasFailure = (row) => Boolean(row.lastExceptionClass || row.lastExceptionMessage);

/**
 * The last failure in a few lines, with its root cause.
 * @param {Row} row
 */
export function failureSummary(row) {
  const { lastExceptionClass: type, lastExceptionMessage: message, lastRootCauseClass, lastRootCauseMessage } = row;
  const isWrapped = lastRootCauseClass && (lastRootCauseClass !== type || lastRootCauseMessage !== message);
  return (
    hasFailure(row) &&
    h(
      "div",
      { class: "exception" },
      type && h("strong", null, simpleName(type)),
      hint(message),
      isWrapped && hint(`Caused by ${simpleName(lastRootCauseClass)}: ${lastRootCauseMessage}`),
      row.thrownAt && hint(`at ${withoutPackage(row.thrownAt)}`),
      row.lastHttpResponse && hint(row.lastHttpResponse),
    )
  );
}

/**
 * What the failures of one line have in common.
 * @type {(line: Row, remark: string) => Children}
 */
export const lineSummary = ({ lastRootCauseClass, thrownAt }, remark) =>
  h(
    "div",
    { class: "exception" },
    lastRootCauseClass && h("strong", null, simpleName(lastRootCauseClass)),
    thrownAt && hint(`at ${withoutPackage(thrownAt)}`),
    hint(remark),
  );

/**
 * A failure without what its {@link lineSummary} shows.
 * @param {Row} text
 */
export const textSummary = (text) =>
  failureSummary({
    ...text,
    thrownAt: "",
    ...(text.lastExceptionMessage &&
      text.lastExceptionClass === text.lastRootCauseClass &&
      text.lastExceptionMessage === text.lastRootCauseMessage && { lastExceptionClass: "", lastRootCauseClass: "" }),
  });

/** @type {Column} */
export const EXCEPTION_COLUMN = { title: "Last failure", cell: failureSummary };

/**
 * The last failure in full: its chain of causes, and the stack trace or the webhook's answer.
 * @param {Row} message
 */
export function failureDetail(message) {
  if (!hasFailure(message)) return null;
  const [first, ...causes] = String(message.lastCauses || message.lastExceptionMessage).split("\n");
  return [
    notice("bad", [h("strong", null, first), causes.map((cause) => h("p", null, `Caused by ${cause}`))]),
    message.lastHttpResponse && [
      h("h3", null, `The webhook's answer (status ${message.lastHttpStatus})`),
      h("pre", { tabIndex: 0 }, message.lastHttpResponse),
    ],
    message.lastExceptionClass &&
      h(
        "details",
        null,
        h("summary", null, "Stack trace"),
        h("pre", { class: "trace", tabIndex: 0 }, message.lastStackTrace),
      ),
  ];
}
