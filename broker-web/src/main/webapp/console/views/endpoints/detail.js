import { h } from "preact";
import { DEFAULT_DEAD_MESSAGE_QUEUE, SUBSCRIPTIONS } from "../../api/kinds.js";
import { inVpn, read } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { link, route } from "../../state/route.js";
import { age, bytes, number } from "../../ui/format.js";
import { Page, stats, Tabs } from "../../ui/layout.js";
import { whenLoaded } from "../../ui/states.js";
import { EndpointDeadLetters } from "../messages/dead-queues.js";
import { Messages } from "../messages/list.js";
import { Collection } from "../objects/collection.js";
import { deleteButton, editButton, Settings } from "../objects/editor.js";
import { EndpointReplay } from "../replay/log.js";
import { Traffic } from "../traffic.js";
import { Condition } from "./condition.js";
import { Consumers, onEndpoint } from "./consumers.js";
import { SlowDeliveries } from "./running.js";
import { quota, statusBadges } from "./status.js";

/** @param {{kind: Kind, name: string}} props */
export function Endpoint({ kind, name }) {
  const path = inVpn(kind.collection, name);
  const loaded = usePolling(() => read(path), path);
  const target = { kind, path: inVpn(kind.collection) };
  const actions = loaded.data &&
    !loaded.error && [
      statusBadges(loaded.data),
      editButton(target, loaded.data),
      name !== DEFAULT_DEAD_MESSAGE_QUEUE &&
        deleteButton(target, loaded.data, () => location.assign(link([kind.collection]))),
    ];
  return h(
    Page,
    { title: name, parent: kind.title, actions },
    whenLoaded(loaded, (endpoint) => [
      h(Condition, { kind, endpoint }),
      endpoint.inFlightMsgCount > 0 && h(SlowDeliveries, { where: onEndpoint(kind, name) }),
      stats({
        Messages: number(endpoint.totalMsgCount),
        Oldest: age(endpoint.oldestSpooledTime),
        Size: [bytes(endpoint.spooledBytes), quota(endpoint)],
        "In flight": number(endpoint.inFlightMsgCount),
        Acknowledged: number(endpoint.acknowledgedMsgs),
        Redelivered: number(endpoint.redeliveredMsgs),
        ...(endpoint.discardedMsgs > 0 && { Discarded: number(endpoint.discardedMsgs) }),
      }),
      h(Tabs, { base: [kind.collection, name], current: route.value.tab, tabs: tabs(kind, endpoint) }),
    ]),
  );
}

/**
 * @param {Kind} kind
 * @param {Row} endpoint
 */
function tabs(kind, endpoint) {
  const name = endpoint[kind.key];
  const path = inVpn(kind.collection, name);
  const { effectiveMaxRedelivery: value, effectiveMaxRedeliverySource: source } = endpoint;
  const exactQuota = { value: bytes(endpoint.quotaBytes), source: "“Max message spool bytes”" };
  const overrides = {
    ...(source !== "endpoint" && { maxRedelivery: { value, source } }),
    ...(endpoint.maxMsgSpoolBytes > 0 && { maxMsgSpoolUsage: exactQuota, maxSpoolUsage: exactQuota }),
  };
  return {
    messages: {
      title: "Messages",
      view: () => [h(Traffic, { path, height: 110 }), h(Messages, { path, name, endpoint })],
    },
    dead: { title: "Dead letters", view: () => h(EndpointDeadLetters, { kind, endpoint }) },
    consumers: { title: "Consumers", view: () => h(Consumers, { kind, name }) },
    subscriptions: { title: "Subscriptions", view: () => h(Collection, { kind: SUBSCRIPTIONS, parent: path }) },
    replay: { title: "Replay", view: () => h(EndpointReplay, { kind, endpoint }) },
    settings: { title: "Settings", view: () => h(Settings, { kind, object: endpoint, overrides }) },
  };
}
