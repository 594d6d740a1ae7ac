import { h } from "preact";
import { useState } from "preact/hooks";
import { DEFAULT_DEAD_MESSAGE_QUEUE, QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { inVpn, list, listAll, literal } from "../../api/semp.js";
import { usePolling } from "../../state/polling.js";
import { route, setQuery } from "../../state/route.js";
import { button, Field, valueOf } from "../../ui/controls.js";
import { plural } from "../../ui/format.js";
import { notice, Page, toolbar } from "../../ui/layout.js";
import { placeholder, whenLoaded } from "../../ui/states.js";
import { DeadLetters } from "./dead-letters.js";
import { failedOn, originOf } from "./origin.js";

/** @typedef {{queue: string, origin?: import("./origin.js").Origin}} Place a queue's dead letters, or those from one endpoint */

const SAME_AS_DEAD_MESSAGE_QUEUE = "#deadMsgQueue";
const MAX_OFFERS = 5;
const TARGETS = ["deadMsgQueue", "expiryMsgQueue"];

/** @type {(endpoint: Row) => string[]} */
const targetsOf = (endpoint) =>
  TARGETS.map((field) => endpoint[field]).filter((name) => name && name !== SAME_AS_DEAD_MESSAGE_QUEUE);

/** @type {(read: (path: string, field: string) => Promise<Row[]>) => Promise<Row[]>} */
const forEachTarget = async (read) =>
  (
    await Promise.all(
      [QUEUES, TOPIC_ENDPOINTS].flatMap((kind) => TARGETS.map((field) => read(inVpn(kind.collection), field))),
    )
  ).flat();

/** Any queue is a dead message queue if an endpoint sends its dead or expired messages there. */
async function loadAllPlaces() {
  const endpoints = await forEachTarget((path, field) => {
    const usual = [DEFAULT_DEAD_MESSAGE_QUEUE, SAME_AS_DEAD_MESSAGE_QUEUE, ""];
    return listAll(path, { select: field, where: usual.map((name) => `${field}!=${name}`).join(",") }, "config");
  });
  return [...new Set([DEFAULT_DEAD_MESSAGE_QUEUE, ...endpoints.flatMap(targetsOf)])].map((queue) => ({ queue }));
}

/** @param {string} queue */
async function isDeadMessageQueue(queue) {
  const senders = await forEachTarget(
    async (path, field) => (await list(path, { count: 1, where: `${field}==${literal(queue)}` }, "config")).rows,
  );
  return queue === DEFAULT_DEAD_MESSAGE_QUEUE || senders.length > 0;
}

/** @type {(kind: Kind, endpoint: Row) => Promise<Place[]>} */
async function loadPlacesOf(kind, endpoint) {
  const name = endpoint[kind.key];
  const own = kind === QUEUES && (await isDeadMessageQueue(name)) ? [name] : [];
  return [...new Set([...own, ...targetsOf(endpoint)])].map((queue) => ({
    queue,
    origin: own.includes(queue) ? undefined : originOf(kind, name),
  }));
}

/**
 * An endpoint may name a queue that does not exist, and a single place needs no count.
 * @type {(places: Place[]) => Promise<Record<string, number>>}
 */
async function loadCounts(places) {
  if (places.length < 2) return {};
  if (places.every(({ origin }) => !origin)) {
    const rows = await listAll(inVpn("queues"), { select: "queueName,totalMsgCount", where: "totalMsgCount>0" });
    return Object.fromEntries(rows.map((row) => [row.queueName, row.totalMsgCount]));
  }
  /** @param {Place} place */
  const count = ({ queue, origin }) =>
    list(inVpn("queues", queue, "msgs"), { count: 1, select: "msgId", where: failedOn(origin) }).then(
      (page) => [queue, page.count],
      (error) => (error.isNotFound ? [queue, 0] : Promise.reject(error)),
    );
  return Object.fromEntries(await Promise.all(places.map(count)));
}

/** @param {{places: Place[]}} props */
function Places({ places }) {
  const counts = usePolling(() => loadCounts(places), places);
  return whenLoaded(counts, (loaded) => h(Chosen, { places, counts: loaded }));
}

/**
 * Starts with the first place that has dead letters, and stays there, so that no button changes its target unasked.
 * @param {{places: Place[], counts: Record<string, number>}} props
 */
function Chosen({ places, counts }) {
  const filled = places.filter(({ queue }) => counts[queue] > 0);
  const [initial] = useState(filled[0] ?? places[0]);
  const { queue = initial.queue } = route.value.query;
  const { origin } = places.find((place) => place.queue === queue) ?? initial;
  /** @param {string} other */
  const choose = (other) => setQuery({ queue: other, cause: undefined });
  const options = Object.fromEntries([...places.map((place) => place.queue), queue].map((name) => [name, name]));
  const onChange = (/** @type {Event} */ event) => choose(valueOf(event));
  /** @param {Place} other */
  const offer = (other) =>
    notice(
      "info",
      `${other.queue} holds ${plural(counts[other.queue], "dead letter")}.`,
      button(`Show ${other.queue}`, () => choose(other.queue)),
    );
  return [
    Object.keys(options).length > 1 &&
      toolbar(h(Field, { label: "Dead message queue", options, value: queue, onChange })),
    filled
      .filter((place) => place.queue !== queue)
      .slice(0, MAX_OFFERS)
      .map(offer),
    h(DeadLetters, { key: queue, queue, origin }),
  ];
}

export function DeadLettersPage() {
  return h(
    Page,
    {
      title: "Dead letters",
      about: "Messages that could not be delivered. Retrying returns them to the endpoint they came from.",
    },
    whenLoaded(usePolling(loadAllPlaces, inVpn(), { once: true }), (places) => h(Places, { places })),
  );
}

/**
 * The dead letters that an endpoint has lost, and those that it holds for others.
 * @param {{kind: Kind, endpoint: Row}} props
 */
export function EndpointDeadLetters({ kind, endpoint }) {
  const identity = [inVpn(kind.collection, endpoint[kind.key]), targetsOf(endpoint)];
  return whenLoaded(
    usePolling(() => loadPlacesOf(kind, endpoint), identity, { once: true }),
    (places) =>
      places.length > 0
        ? h(Places, { places })
        : placeholder("tray", "No dead message queue", "Messages that cannot be delivered are deleted."),
  );
}
