import { h } from "preact";
import { inVpn, read } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { duration, NONE, time, words } from "../../ui/format.js";
import { Card, facts, hint, Page } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { EraseForm, Erasures } from "./erasure.js";

export function Retention() {
  const path = inVpn("retention");
  return h(
    Page,
    { title: "Retention", about: "How long this VPN keeps messages." },
    h(
      Card,
      { title: "Stored messages" },
      whenLoaded(
        usePolling(() => read(path), path),
        describe,
      ),
      hint("Set “Max message age” on the replay log and on dead message queues."),
    ),
    can("configure") && h(EraseForm, null),
    h(Erasures, null),
  );
}

/** @param {Row} retention */
function describe({ oldestSpooledTime, oldestMsgAge, keptBy, keptByName, ...log }) {
  return facts({
    "Oldest message": oldestSpooledTime ? `${duration(oldestMsgAge)} old, from ${time(oldestSpooledTime)}` : NONE,
    "Kept by": oldestSpooledTime ? `${words(keptBy)} ${keptByName}` : NONE,
    "Replay log reaches back": duration(log.replayLogReach),
    "At the present rate": log.replayLogProjectedReach
      ? `${duration(log.replayLogProjectedReach)}, limited by ${log.replayLogLimitedBy}`
      : NONE,
  });
}
