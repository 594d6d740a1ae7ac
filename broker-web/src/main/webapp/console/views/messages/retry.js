import { h } from "preact";
import { requestJson } from "../../api/http.js";
import { act, child } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { setQuery } from "../../state/route.js";
import { Field } from "../../ui/controls.js";
import { actionButton, confirmChange } from "../../ui/overlays.js";
import { withLineEndsOf } from "./line-ends.js";
import { loadText } from "./payload.js";

/**
 * Buttons that retry an opened dead letter, as it is or with a corrected payload.
 * @param {string} parent the dead message queue's path
 * @param {Row} message
 */
export function retryActions(parent, { msgId, deathReason, deathEndpointName, bodyKind }) {
  const path = child(parent, "msgs", msgId);
  // The message's dialog would cover the result.
  const close = () => setQuery({ message: undefined });
  async function retry() {
    await act(path, "retry").finally(close);
    return `Retried message ${msgId}.`;
  }
  async function edit() {
    const original = await loadText(path).finally(close);
    /** @param {Row} values */
    async function run({ text }) {
      const { data, meta } = await requestJson("PUT", `SEMP/v2/action/${path}/editAndRetry`, {
        body: JSON.stringify({ text: withLineEndsOf(text, original) }),
      });
      const done = `Replaced message ${msgId} with message ${data.msgId}.`;
      return meta.warnings ? { warning: [done, ...meta.warnings].join(" ") } : done;
    }
    const body = [
      `The dead letter is deleted, and only ${deathEndpointName} gets the corrected message.`,
      h(Field, { label: "Payload", name: "text", rows: 14, required: true, autofocus: true, defaultValue: original }),
    ];
    confirmChange({ title: `Edit message ${msgId}`, wide: true, body, submit: "Retry", run });
  }
  const editable = can("browse") && can("message") && ["text", "bytes"].includes(bodyKind);
  return (
    deathReason &&
    can("operate") && [
      actionButton("Retry", retry, { class: "primary" }),
      editable && actionButton("Edit and retry", edit),
    ]
  );
}
