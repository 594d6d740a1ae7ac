import { h } from "preact";
import { child, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { link, route, setQuery } from "../../state/route.js";
import { button, linkButton } from "../../ui/controls.js";
import { bytes, plural, time, words } from "../../ui/format.js";
import { code, facts, notice, toolbar } from "../../ui/layout.js";
import { Dialog } from "../../ui/overlays.js";
import { whenLoaded } from "../../ui/states.js";
import { failureDetail } from "./failure.js";
import { originName } from "./origin.js";
import { Payload } from "./payload.js";

/** @type {Record<string, string>} */
const REASONS = {
  redelivery: "Delivery limit",
  ttl: "Expired",
  overflow: "Queue full",
  admin: "Moved by an operator",
  rejected: "Rejected",
  "consumer-lost": "Consumer crashed",
};

/** @param {Row} message */
export const deathReason = (message) => REASONS[message.deathReason] ?? message.deathReason;

/** @type {Column} */
export const ID_COLUMN = {
  title: "ID",
  class: "nowrap",
  cell: ({ msgId }) =>
    button(msgId, () => setQuery({ message: msgId }), { class: "link", "aria-label": `Open message ${msgId}` }),
};

/**
 * Shows the message that the view's `message` parameter names, if any.
 * @param {string} parent the path of an endpoint or replay log
 * @param {(message: Row) => Children} [actions]
 */
export function openMessage(parent, actions) {
  const id = route.value.query.message;
  return id && h(MessageDialog, { id, path: child(parent, "msgs", id), actions });
}

/** @param {{id: string, path: string, actions?: (message: Row) => Children}} props */
function MessageDialog({ id, path, actions }) {
  const loaded = usePolling(() => read(path), path, { once: true });
  return h(
    Dialog,
    { title: `Message ${id}`, wide: true, onClose: () => setQuery({ message: undefined }) },
    whenLoaded(loaded, (message) => [
      failureDetail(message),
      message.pendingAction &&
        notice("info", `When the running attempt ends: ${words(message.pendingAction).toLowerCase()}.`),
      toolbar(linkButton("History", link(["find"], { id })), actions?.(message)),
      messageFacts(message),
      h("h3", null, "Payload"),
      h(Payload, { path }),
    ]),
  );
}

/** @param {Row} message */
export function messageFacts(message) {
  const properties = Object.entries(message.properties ?? {}).map(([name, value]) =>
    h("div", null, code(typeof value === "string" ? `${name} = '${value}'` : `${name} = ${value}`)),
  );
  return facts({
    Topic: message.topic,
    Received: time(message.spooledTime),
    "Dead-lettered": message.deathReason && `${time(message.deathTime)} from ${originName(message)}`,
    Reason: message.deathReason && `${deathReason(message)}, after ${plural(message.deathCount, "attempt")}`,
    "Twin of": message.twinMsgId > 0 && `Message ${message.twinMsgId}`,
    "Held because": message.heldReason,
    "Delayed until": message.delayedUntil > 0 && time(message.delayedUntil),
    Expires: message.expiryTime > 0 && time(message.expiryTime),
    Priority: message.priority,
    Body: message.bodyKind && `${message.contentType || message.bodyKind}, ${bytes(message.payloadSize)}`,
    "Message ID": message.messageId,
    "Replication ID": message.replicationGroupMsgId,
    "Correlation ID": message.correlationId,
    Type: message.type,
    "Reply to": message.replyTo,
    Properties: properties.length > 0 && properties,
  });
}
