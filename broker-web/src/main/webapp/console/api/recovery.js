import { requestJson } from "./http.js";
import { QUEUES, TOPIC_ENDPOINTS } from "./kinds.js";
import { act, child, configure } from "./semp.js";

const DRAIN_SECONDS = 60;
const POLL_MS = 250;

/** @typedef {{kind: Kind, name: string, path: string}} Target */

/** The requests that recover an application's endpoints from a restore point. */
export class Recovery {
  /**
   * @param {string} vpn its path
   * @param {string} point
   * @param {{queueNames: string[], topicEndpointNames: string[]}} names
   */
  constructor(vpn, point, names) {
    this.vpn = vpn;
    this.point = point;
    this.names = names;
    /** @type {(kind: Kind) => (name: string) => Target} */
    const target = (kind) => (name) => ({ kind, name, path: child(vpn, kind.collection, name) });
    this.targets = [...names.queueNames.map(target(QUEUES)), ...names.topicEndpointNames.map(target(TOPIC_ENDPOINTS))];
  }

  /** Returns the counts of a dry run for each endpoint. */
  preview() {
    const request = { restorePoint: this.point, dryRun: true };
    return Promise.all(
      this.targets.map(
        async ({ name, path }) => /** @type {Row} */ ({ name, path, ...(await act(path, "startReplay", request)) }),
      ),
    );
  }

  /** Stops delivery until `resume`, also across a restart, and waits for the open transactions. */
  async stop() {
    await this.#setEgress(false);
    const pauses = `SEMP/v2/action/${this.vpn}/deliveryPauses`;
    const body = JSON.stringify({ ...this.names, timeout: DRAIN_SECONDS });
    let pause = (await requestJson("POST", pauses, { body })).data;
    const path = child(pauses, pause.deliveryPauseId);
    while (pause.state !== "paused" && pause.remainingTime > DRAIN_SECONDS / 2) {
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
      pause = (await requestJson("GET", path)).data;
    }
    await requestJson("DELETE", path);
    if (pause.state !== "paused")
      throw new Error(`Deliveries still open: ${pause.openMsgCount}. Stop the application, or try again.`);
  }

  /**
   * Starts all replays. Delivery stays stopped, so this can be repeated after a failure.
   * @param {boolean} acceptGap
   */
  async replay(acceptGap) {
    for (const { path } of this.targets) await act(path, "startReplay", { restorePoint: this.point, acceptGap });
  }

  resume() {
    return this.#setEgress(true);
  }

  /** @param {boolean} egressEnabled */
  async #setEgress(egressEnabled) {
    for (const { path } of this.targets) await configure("PATCH", path, { egressEnabled });
  }
}
