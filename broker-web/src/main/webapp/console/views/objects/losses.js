import { h } from "preact";
import { ApiError, requestJson } from "../../api/http.js";
import { QUEUES, REPLAY_LOGS, TOPIC_ENDPOINTS, VPNS } from "../../api/kinds.js";
import { inVpn, list, read } from "../../api/semp.js";
import { route } from "../../state/route.js";
import { Field } from "../../ui/controls.js";
import { plural } from "../../ui/format.js";
import { notice } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";

const STORING_KINDS = [VPNS, QUEUES, TOPIC_ENDPOINTS, REPLAY_LOGS];
const NO_LOSSES = "none";

/**
 * @typedef {{cause: string, count: number, description: string}} Loss
 * @typedef {{losses: Loss[], lossesGrown: boolean, lossLimit?: string}} Shown what a question names, as in a plan
 */

/**
 * A VPN that is disabled or damaged cannot count its data, and must still be changeable. Other failures are rethrown.
 * @param {unknown} failure
 * @returns {Loss[]}
 */
function uncounted(failure) {
  const { body, status, message } = ApiError.from(failure);
  if (!body.meta?.error || status === 401 || status === 403) throw failure;
  return [{ cause: "uncounted", count: 1, description: `The data that this deletes cannot be counted: ${message}` }];
}

/** @type {(shown: Shown) => string[]} */
export const describeLosses = ({ losses, lossesGrown }) => [
  ...(lossesGrown ? ["Nothing was changed, because the losses have grown."] : []),
  ...losses.map(({ description }) => description),
];

/**
 * Asks the broker what new settings would do. An invalid change has no consequences, and saving it reports the reason.
 * @param {Kind} kind
 * @param {Row} change the object's name and its edited settings
 * @param {boolean} isNew
 * @param {string} [lossLimit] that of the plan that was shown
 * @returns {Promise<Shown & {warnings: string[]}>}
 */
export async function planChange(kind, change, isNew, lossLimit) {
  if (!STORING_KINDS.includes(kind)) return { losses: [], lossesGrown: false, warnings: [] };
  const vpn = kind === VPNS ? change : { msgVpnName: route.value.vpn, [kind.collection]: [change] };
  try {
    const { data, meta } = await requestJson("PUT", "SEMP/v2/config/definitions", {
      body: JSON.stringify({ definitionsVersion: 2, msgVpns: [vpn] }),
      query: { dryRun: true, onConflict: isNew ? "keep" : "merge", lossLimit },
    });
    return { ...data, warnings: meta.warnings ?? [] };
  } catch (failure) {
    const wasCounted = lossLimit !== undefined && lossLimit !== NO_LOSSES;
    return { losses: isNew ? [] : uncounted(failure), lossesGrown: wasCounted, lossLimit: NO_LOSSES, warnings: [] };
  }
}

/**
 * Describes the stored data that deleting an object destroys.
 * @type {(kind: Kind, path: string) => Promise<Loss[]>}
 */
const lossesOfDeletion = async (kind, path) => {
  if (kind === VPNS) return read(`${path}/deletionPlan`).then((plan) => plan.losses, uncounted);
  if (kind === REPLAY_LOGS) {
    return Promise.all([read(path).then(storedMessages), brokenPoints()]).then((all) => all.flat(), uncounted);
  }
  return STORING_KINDS.includes(kind) ? read(path).then(storedMessages, uncounted) : [];
};

/**
 * Names what deleting an object destroys, asks, and asks once more if that has grown meanwhile.
 * @param {Kind} kind
 * @param {string} path empty if no data is stored
 * @param {import("../../ui/overlays.js").Change & {title: string, body: string}} question
 */
export async function confirmDeletionOf(kind, path, { body, run, ...question }) {
  const count = async () => (path ? lossesOfDeletion(kind, path) : []);
  /** @param {Shown} shown */
  function ask(shown) {
    /** @param {Row} values */
    async function runUnlessGrown(values) {
      const agreed = new Map(shown.losses.map((loss) => [loss.cause, loss.count]));
      const current = shown.lossesGrown ? [] : await count();
      const grown = current.some((loss) => loss.count > (agreed.get(loss.cause) ?? 0));
      return grown ? ask({ losses: current, lossesGrown: true }) : run(values);
    }
    const losses = [...describeLosses(shown), ...(shown.lossesGrown ? ["Whatever else arrives is lost too."] : [])];
    confirmChange({ ...question, body: [body, lossNotices(losses)], danger: true, run: runUnlessGrown });
  }
  ask({ losses: await count(), lossesGrown: false });
}

/** Without its log, no restore point of the VPN can be recovered from. */
async function brokenPoints() {
  const { rows, count = 0 } = await list(inVpn("restorePoints"), { where: "covered==true", count: 100 });
  const names = rows.map((row) => `'${row.restorePointName}'`).join(", ") + (count > rows.length ? " and more" : "");
  const description = `This breaks restore ${count === 1 ? "point" : "points"} ${names}.`;
  return count > 0 ? [{ cause: "points", count, description }] : [];
}

/** @param {Row} object an endpoint, or a replay log, which has no total */
function storedMessages(object) {
  const count = object.totalMsgCount ?? object.spooledMsgCount;
  return count > 0 ? [{ cause: "deletion", count, description: `This deletes ${plural(count, "message")}.` }] : [];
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
    h(Field, { key: losses.join(), type: "checkbox", required: true, autofocus: true, label: "Remove this data" }),
  ];
