import { DEFAULT_DEAD_MESSAGE_QUEUE } from "../../api/kinds.js";

/** @param {Row} endpoint */
export const isReplaying = (endpoint) => ["initializing", "active", "pending-complete"].includes(endpoint.replayState);

/**
 * Summarises an endpoint. `advice` is present if something keeps its messages from being delivered.
 * @param {Row} endpoint
 * @returns {{tone: Tone, label: string, advice?: string}}
 */
export function diagnose(endpoint) {
  const hasMessages = endpoint.spooledMsgCount > 0;
  if (endpoint.queueName === DEFAULT_DEAD_MESSAGE_QUEUE && hasMessages) return { tone: "bad", label: "Dead letters" };
  if (endpoint.heldMsgCount > 0)
    return {
      tone: "bad",
      label: "Messages held",
      advice: "Some messages are damaged or cannot be dead-lettered. Open a held message to see the reason.",
    };
  if (!endpoint.egressEnabled)
    return { tone: "warning", label: "Delivery off", advice: "No messages are delivered until egress is enabled." };
  if (!endpoint.ingressEnabled)
    return { tone: "warning", label: "Not accepting", advice: "No messages are accepted until ingress is enabled." };
  if (hasMessages && endpoint.bindCount === 0)
    return {
      tone: "warning",
      label: "No consumer",
      advice: "Messages are waiting, but no consumer is bound. Start one, or resume a paused bean under Consumers.",
    };
  if (isReplaying(endpoint)) return { tone: "info", label: "Replaying" };
  if (endpoint.delayedMsgCount > 0) return { tone: "warning", label: "Delayed" };
  return endpoint.bindCount > 0 ? { tone: "good", label: "Consuming" } : { tone: "neutral", label: "Idle" };
}
