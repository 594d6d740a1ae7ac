import { h } from "preact";
import { request } from "../../api/http.js";
import { child, inVpn, read } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Field } from "../../ui/controls.js";
import { notice } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";

export const CONTENT_TYPES = { "application/json": "JSON", "text/plain;charset=UTF-8": "Text" };

/** @param {Row} queue */
export function openSendDialog({ queueName, ingressEnabled }) {
  const countDiscards = async () => (await read(inVpn("queues", queueName))).discardedMsgs;
  /** @param {Row} values */
  async function run({ contentType, body }) {
    const before = await countDiscards();
    await request("POST", child("rest/v1", route.value.vpn, "QUEUE", queueName), {
      body,
      headers: { "Content-Type": contentType },
    });
    // The answer does not report a discard, and the counter includes other senders' messages.
    return (await countDiscards().catch(() => before)) > before
      ? { warning: `${queueName} is discarding messages, and has probably discarded this one.` }
      : `Sent a message to ${queueName}.`;
  }
  const body = [
    "This is a real message, and the queue's consumers receive it.",
    !ingressEnabled && notice("warning", "The queue accepts no messages while its ingress is disabled."),
    h(Field, { label: "Content type", name: "contentType", options: CONTENT_TYPES }),
    h(Field, { label: "Payload", name: "body", rows: 8, autofocus: true }),
  ];
  confirmChange({ title: `Send a message to ${queueName}`, body, submit: "Send", run });
}
