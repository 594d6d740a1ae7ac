import { h } from "preact";
import { act, child } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { setQuery } from "../../state/route.js";
import { button, Field } from "../../ui/controls.js";
import { confirmChange } from "../../ui/overlays.js";

/**
 * Buttons that dead-letter, move or delete one message, even while it is being redelivered.
 * @param {string} path the endpoint's
 * @param {Row} endpoint
 * @param {number} id
 */
export function messageActions(path, { deadMsgQueue, queueName }, id) {
  /** @type {(label: string, action: string, done: string, body: Children) => Children} */
  const offer = (label, action, done, body) => {
    /** @param {Row} values */
    async function run(values) {
      const { outcome } = await act(child(path, "msgs", id), action, values);
      setQuery({ message: undefined });
      if (outcome === "pending") return `Message ${id} will be ${done} when the running attempt ends.`;
      return outcome === "gone" ? `Message ${id} had already left the endpoint.` : `Message ${id} was ${done}.`;
    }
    const danger = action === "delete";
    const question = { title: `${label} message ${id}?`, body, submit: label, danger, run };
    return button(label, () => confirmChange(question), { class: danger ? "danger" : "" });
  };
  const target = h(Field, { label: "Target queue", name: "queueName", required: true, autofocus: true });
  return (
    can("operate") && [
      deadMsgQueue &&
        deadMsgQueue !== queueName &&
        offer("Dead-letter", "deadLetter", "dead-lettered", `It moves to ${deadMsgQueue}, where you can retry it.`),
      offer("Move", "move", "moved", target),
      offer("Delete", "delete", "deleted", "It is removed from this endpoint permanently."),
    ]
  );
}
