import { h } from "preact";
import { QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { act, inVpn, listAll, read } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { button, linkButton } from "../../ui/controls.js";
import { number, time, words } from "../../ui/format.js";
import { badge, bar, Card, hint } from "../../ui/layout.js";
import { confirmChange } from "../../ui/overlays.js";
import { isReplaying } from "../endpoints/status.js";

/** @param {{kind: Kind, endpoint: Row}} props */
export function ReplayProgress({ kind, endpoint }) {
  const {
    [kind.key]: name,
    replayedTxMsgCount: added,
    replayedAckedMsgCount: settled,
    replayDeadLetteredMsgCount: dead,
    replayDiscardedMsgCount: discarded,
    replayDiscardedWaitingMsgCount: discardedWaiting,
    replayRemainingMsgCount: remaining,
  } = endpoint;
  const running = isReplaying(endpoint);
  const path = inVpn(kind.collection, name);
  const cancel = () =>
    confirmChange({
      title: `Cancel the replay to ${name}?`,
      body: "Replayed messages that are not yet acknowledged are removed, and the earlier backlog returns.",
      submit: "Stop the replay",
      danger: true,
      run: () => act(path, "cancelReplay").then(() => `Cancelled the replay to ${name}.`),
    });
  const counts = [
    `${number(added)} replayed`,
    // The copies that a failure removed have left the endpoint too, so the consumed ones cannot be counted.
    endpoint.replayState === "failed"
      ? "the unconsumed ones were removed"
      : `${number(settled - dead - discarded)} consumed`,
    dead > 0 && `${number(dead)} dead-lettered`,
    discarded > 0 && `${number(discarded)} discarded`,
    discardedWaiting > 0 && `${number(discardedWaiting)} of the earlier backlog discarded`,
    endpoint.replaySkippedMsgCount > 0 && `${number(endpoint.replaySkippedMsgCount)} skipped as erased or damaged`,
    running && remaining > 0 && `${number(remaining)} left to scan`,
    running &&
      endpoint.replayHeldBackMsgCount > 0 &&
      `${number(endpoint.replayHeldBackMsgCount)} live messages waiting`,
  ];
  return h(
    Card,
    {
      title: `Replay to ${name}`,
      actions: [
        stateBadge(endpoint),
        caughtUpBadge(endpoint),
        dead > 0 && linkButton("Show dead letters", link([kind.collection, name, "dead"])),
        running && can("operate") && button("Cancel replay", cancel, { class: "danger" }),
      ],
    },
    endpoint.replayState !== "failed" &&
      bar("progressbar", "Replay progress", running ? settled / (added + remaining) : 1),
    h(
      "div",
      { class: "heading" },
      counts.filter(Boolean).join(" · "),
      hint(`Started ${time(endpoint.lastReplayStartTime)}`),
    ),
    endpoint.replayState === "failed" && endpoint.lastReplayFailureDetail && hint(endpoint.lastReplayFailureDetail),
  );
}

/** @param {Row} endpoint */
function stateBadge({
  replayState,
  lastReplayFailureReason: reason,
  bindCount,
  egressEnabled,
  replayDeadLetteredMsgCount: dead,
}) {
  if (replayState === "complete" && dead > 0) return badge("warning", "Complete, with dead letters");
  if (replayState === "complete") return badge("good", "Complete");
  if (replayState === "failed") return badge(reason === "REPLAY_CANCELLED" ? "neutral" : "bad", words(reason));
  if (!egressEnabled) return badge("warning", "Delivery is disabled");
  return bindCount > 0 ? badge("info", "Running") : badge("warning", "Waiting for a consumer");
}

/** @param {Row} endpoint */
function caughtUpBadge({ replayState, replayCaughtUp, replayUnconsumedMsgCount: missed }) {
  if (!replayCaughtUp) return replayState === "complete" && badge("info", "Catching up");
  return missed > 0 ? badge("warning", `Caught up, ${number(missed)} not consumed`) : badge("good", "Caught up");
}

/** @param {string} vpn its path */
async function loadRunning(vpn) {
  // Finding the replays scans all endpoints, so first ask whether there are any.
  if ((await read(vpn, { select: "runningReplays" })).runningReplays === 0) return [];
  const where = "replayState!=n/a,replayState!=complete,replayState!=failed";
  const lists = [QUEUES, TOPIC_ENDPOINTS].map(async (kind) => {
    const rows = await listAll(`${vpn}/${kind.collection}`, { where });
    return rows.map((endpoint) => ({ key: `${kind.collection}/${endpoint[kind.key]}`, kind, endpoint }));
  });
  return (await Promise.all(lists)).flat();
}

export function RunningReplays() {
  const vpn = inVpn();
  return usePolling(() => loadRunning(vpn), vpn).data?.map((replay) => h(ReplayProgress, replay));
}
