import { h } from "preact";
import { REPLAY_LOGS } from "../../api/kinds.js";
import { inVpn, list, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { notice } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { messageFacts } from "../messages/detail.js";
import { Payload } from "../messages/payload.js";

/** @param {number} msgId */
async function load(msgId) {
  const [log] = (await list(inVpn(REPLAY_LOGS.collection))).rows;
  const path = log ? inVpn(REPLAY_LOGS.collection, log.replayLogName, "msgs", String(msgId)) : "";
  return { path, message: log && (await read(path)) };
}

/**
 * Shows a message of the VPN's replay log, with its payload.
 * @param {{msgId: number}} props
 */
export function LoggedMessage({ msgId }) {
  const loaded = usePolling(() => load(msgId), [inVpn(), msgId], { once: true });
  return whenLoaded(loaded, ({ path, message }) =>
    message
      ? [messageFacts(message), h("h3", null, "Payload"), h(Payload, { path })]
      : notice("warning", "The replay log has been deleted."),
  );
}
