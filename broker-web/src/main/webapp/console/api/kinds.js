export const DEFAULT_DEAD_MESSAGE_QUEUE = "#DEAD_MSG_QUEUE";

const ENDPOINT = {
  deletion: "Its messages are deleted too, and its consumers are disconnected.",
  common: ["accessType", "permission", "ingressEnabled", "egressEnabled", "maxRedelivery", "deadMsgQueue"],
};

/** @type {Kind} */
export const QUEUES = {
  ...ENDPOINT,
  collection: "queues",
  key: "queueName",
  schema: "MsgVpnQueue",
  noun: "queue",
  title: "Queues",
  about: "A queue stores messages until a consumer acknowledges them.",
};

/** @type {Kind} */
export const TOPIC_ENDPOINTS = {
  ...ENDPOINT,
  collection: "topicEndpoints",
  key: "topicEndpointName",
  schema: "MsgVpnTopicEndpoint",
  noun: "topic endpoint",
  title: "Topic endpoints",
  about: "A topic endpoint stores the messages of one durable subscription.",
};

/** @type {Kind} */
export const SUBSCRIPTIONS = {
  collection: "subscriptions",
  key: "subscriptionTopic",
  keyLabel: "Topic filter",
  schema: "MsgVpnQueueSubscription",
  noun: "subscription",
  title: "Subscriptions",
  about: "A subscription such as orders/> attracts the messages published to matching topics.",
  deletion: "Messages that are already on the endpoint stay there.",
};

/** @type {Kind} */
export const REPLAY_LOGS = {
  collection: "replayLogs",
  key: "replayLogName",
  schema: "MsgVpnReplayLog",
  noun: "replay log",
  title: "Replay log",
  about: "A replay log keeps published messages, so that a queue can receive them again.",
  deletion: "The logged messages can no longer be replayed, and running replays fail.",
};

/** @type {Kind} */
export const LOG_FILTERS = {
  collection: "topicFilterSubscriptions",
  key: "topicFilterSubscription",
  keyLabel: "Topic filter",
  schema: "MsgVpnReplayLogTopicFilterSubscription",
  noun: "filter",
  title: "Filters",
  about:
    "While the topic filter is enabled, only matching messages are logged. A filter such as !logs/> excludes topics that another filter includes.",
  deletion: "Messages that are already logged stay in the log.",
};

/** @type {Kind} */
export const VPNS = {
  collection: "msgVpns",
  key: "msgVpnName",
  schema: "MsgVpn",
  noun: "VPN",
  title: "VPNs",
  about: "Each VPN is an isolated set of topics, endpoints and access rules.",
  deletion:
    "Its snapshots, message history, duplicate ids and access rules are deleted too. It must have no endpoints, messages or replay log.",
};

/** @type {Kind} */
export const CLIENT_USERNAMES = {
  collection: "clientUsernames",
  key: "clientUsername",
  schema: "MsgVpnClientUsername",
  noun: "client username",
  title: "Client usernames",
  about: "A client username assigns an ACL profile to a user.",
  deletion: "The user gets the rules of the client username default, and is shut out if that is disabled.",
  initial: { enabled: true },
};

/** @type {Kind} */
export const ACL_PROFILES = {
  collection: "aclProfiles",
  key: "aclProfileName",
  schema: "MsgVpnAclProfile",
  noun: "ACL profile",
  title: "ACL profiles",
  about: "An ACL profile decides where clients may connect from, and which topics they may use.",
  deletion: "Its exceptions are deleted too.",
};

const EXCEPTION = {
  about: "The default action applies to everything.",
  deletion: "The profile's default action applies again.",
};
const TOPIC_EXCEPTION = { ...EXCEPTION, keyLabel: "Topic filter", idPrefix: "smf," };

/** @type {Kind[]} */
export const ACL_EXCEPTIONS = [
  {
    ...EXCEPTION,
    collection: "clientConnectExceptions",
    key: "clientConnectExceptionAddress",
    keyLabel: "Address",
    schema: "MsgVpnAclProfileClientConnectException",
    noun: "connect exception",
    title: "Connect exceptions",
  },
  {
    ...TOPIC_EXCEPTION,
    collection: "publishTopicExceptions",
    key: "publishTopicException",
    schema: "MsgVpnAclProfilePublishTopicException",
    noun: "publish exception",
    title: "Publish exceptions",
  },
  {
    ...TOPIC_EXCEPTION,
    collection: "subscribeTopicExceptions",
    key: "subscribeTopicException",
    schema: "MsgVpnAclProfileSubscribeTopicException",
    noun: "subscribe exception",
    title: "Subscribe exceptions",
  },
];

/** @type {Kind} */
export const DIVERTS = {
  collection: "diverts",
  key: "divertName",
  schema: "MsgVpnDivert",
  noun: "divert",
  title: "Diverts",
  about: "A divert copies or redirects the messages of one topic to the endpoints of another.",
  deletion: "Messages that it has diverted stay on their endpoints.",
  initial: { enabled: true },
};

/** @type {Kind} */
export const DELIVERY_POINTS = {
  collection: "restDeliveryPoints",
  key: "restDeliveryPointName",
  schema: "MsgVpnRestDeliveryPoint",
  noun: "delivery point",
  title: "Delivery points",
  about: "A REST delivery point posts the messages of queues to an HTTP service.",
  deletion: "Its REST consumers and queue bindings are deleted too. Messages stay on their queues.",
  initial: { enabled: true },
};

/** @type {Kind} */
export const REST_CONSUMERS = {
  collection: "restConsumers",
  key: "restConsumerName",
  schema: "MsgVpnRestDeliveryPointRestConsumer",
  noun: "REST consumer",
  title: "REST consumers",
  about: "A REST consumer is a host and port to which messages are posted.",
  deletion: "Requests in progress finish first.",
  initial: { enabled: true },
  common: ["enabled", "remoteHost", "remotePort", "tlsEnabled"],
};

/** @type {Kind} */
export const QUEUE_BINDINGS = {
  collection: "queueBindings",
  key: "queueBindingName",
  keyLabel: "Queue",
  schema: "MsgVpnRestDeliveryPointQueueBinding",
  noun: "queue binding",
  title: "Queue bindings",
  about: "A queue binding names a queue and the path to which its messages are posted.",
  deletion: "Messages stay on the queue.",
};
