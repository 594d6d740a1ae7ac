import { h } from "preact";
import { ApiError, requestJson } from "../../api/http.js";
import { QUEUES, REPLAY_LOGS, TOPIC_ENDPOINTS, VPNS } from "../../api/kinds.js";
import { read } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Field } from "../../ui/controls.js";
import { plural } from "../../ui/format.js";
import { notice } from "../../ui/layout.js";

const STORING_KINDS = [VPNS, QUEUES, TOPIC_ENDPOINTS, REPLAY_LOGS];

/** @type {(plan: Row) => string[]} */
const descriptions = ({ losses }) => losses.map((/** @type {Row} */ loss) => loss.description);

/** @param {unknown} failure */
const uncounted = (failure) => [`The data that this deletes cannot be counted: ${ApiError.from(failure).message}`];

/**
 * Asks the broker what new settings would do. An invalid change has no consequences, and saving it reports the reason.
 * @param {Kind} kind
 * @param {Row} change the object's name and its edited settings
 * @param {boolean} isNew
 * @returns {Promise<{losses: string[], warnings: string[]}>}
 */
export async function planChange(kind, change, isNew) {
  if (!STORING_KINDS.includes(kind)) return { losses: [], warnings: [] };
  const vpn = kind === VPNS ? change : { msgVpnName: route.value.vpn, [kind.collection]: [change] };
  try {
    const { data, meta } = await requestJson("PUT", "SEMP/v2/config/definitions", {
      body: JSON.stringify({ definitionsVersion: 2, msgVpns: [vpn] }),
      query: { dryRun: true, onConflict: isNew ? "keep" : "merge" },
    });
    return { losses: descriptions(data), warnings: meta.warnings ?? [] };
  } catch (failure) {
    return { losses: isNew ? [] : uncounted(failure), warnings: [] };
  }
}

/**
 * Describes the stored data that deleting an object destroys.
 * @type {(kind: Kind, path: string) => Promise<string[]>}
 */
export const lossesOfDeletion = async (kind, path) => {
  if (kind === VPNS) return read(`${path}/deletionPlan`).then(descriptions, uncounted);
  return STORING_KINDS.includes(kind) ? read(path).then(storedMessages, uncounted) : [];
};

/** @param {Row} object an endpoint, or a replay log, which has no total */
function storedMessages(object) {
  const count = object.totalMsgCount ?? object.spooledMsgCount;
  return count > 0 ? [`This deletes ${plural(count, "message")}.`] : [];
}

/** @param {string[]} losses */
export const lossNotices = (losses) => losses.map((text) => notice("bad", text));

/**
 * Keeps a form from being submitted until its losses are accepted.
 * @param {string[]} losses
 */
export const lossConsent = (losses) =>
  losses.length > 0 && [
    lossNotices(losses),
    h(Field, { type: "checkbox", required: true, autofocus: true, label: "Remove this data" }),
  ];
