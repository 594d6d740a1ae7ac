import { h } from "preact";
import { requestJson } from "../../api/http.js";
import { child } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Field } from "../../ui/controls.js";
import { notice } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";

export const CONTENT_TYPES = { "application/json": "JSON", "text/plain;charset=UTF-8": "Text" };

/** @param {string} queueName */
export const notKept = (queueName) =>
  `${queueName} did not keep the message: its selector does not match, or it is discarding messages.`;

/** @param {Row} queue */
export function openSendDialog({ queueName, ingressEnabled }) {
  /** @param {Row} values */
  async function run({ contentType, body }) {
    const { discarded } = await requestJson("POST", child("rest/v1", route.value.vpn, "QUEUE", queueName), {
      body,
      headers: { "Content-Type": contentType },
    });
    return discarded ? { warning: notKept(queueName) } : `Sent a message to ${queueName}.`;
  }
  const body = [
    "This is a real message, and the queue's consumers receive it.",
    !ingressEnabled && notice("warning", "The queue accepts no messages while its ingress is disabled."),
    h(Field, { label: "Content type", name: "contentType", options: CONTENT_TYPES }),
    h(Field, { label: "Payload", name: "body", rows: 8, autofocus: true }),
  ];
  confirmChange({ title: `Send a message to ${queueName}`, body, submit: "Send", run });
}
