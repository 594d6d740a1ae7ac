import { QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { literal } from "../../api/semp.js";

/** @typedef {{deathEndpointType: string, deathEndpointName: string}} Origin a queue and a topic endpoint can have the same name */

/** @type {(kind: Kind, name: string) => Origin} */
export const originOf = (kind, name) => ({
  deathEndpointType: kind === QUEUES ? "queue" : "topicEndpoint",
  deathEndpointName: name,
});

/**
 * The condition for the dead letters of one endpoint.
 * @param {Row} [origin] an {@link Origin}, a dead letter or a group
 */
export const failedOn = (origin) =>
  origin && `deathEndpointName==${literal(origin.deathEndpointName)},deathEndpointType==${origin.deathEndpointType}`;

/**
 * Names a queue, or a topic endpoint with its kind.
 * @param {Row} origin
 */
export const originName = ({ deathEndpointType, deathEndpointName }) =>
  deathEndpointType === "topicEndpoint" ? `${TOPIC_ENDPOINTS.noun} ${deathEndpointName}` : deathEndpointName;
