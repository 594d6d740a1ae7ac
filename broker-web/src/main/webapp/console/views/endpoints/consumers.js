import { h } from "preact";
import { QUEUES, TOPIC_ENDPOINTS } from "../../api/kinds.js";
import { act, inVpn, list, literal } from "../../api/semp.js";
import { can } from "../../api/session.js";
import { usePolling } from "../../state/polling.js";
import { link } from "../../state/route.js";
import { words } from "../../ui/format.js";
import { badge, Card, hint } from "../../ui/layout.js";
import { actionButton } from "../../ui/overlays.js";
import { placeholder } from "../../ui/states.js";
import { buttonColumn, numberColumn, PagedTable, textColumn, timeColumn, usePagedList } from "../../ui/table.js";

/** @type {Record<string, Tone>} */
const BEAN_TONES = { RUNNING: "good", PAUSED: "warning", WAITING: "warning", GIVEN_UP: "bad" };

/** @type {(kind: Kind, name: string) => string} */
export const onEndpoint = (kind, name) =>
  `endpointName==${literal(name)},endpointType${kind === QUEUES ? "==" : "!="}queue`;

/** @param {{kind: Kind, name: string}} props */
export function Consumers({ kind, name }) {
  const flows = h(PagedTable, {
    page: usePagedList(inVpn(kind.collection, name, "txFlows")),
    rowKey: "flowId",
    columns: [
      { title: "Client", cell: (flow) => [flow.clientName, flow.selector && hint(`Selector: ${flow.selector}`)] },
      textColumn("User", "clientUsername"),
      {
        title: "State",
        cell: (flow) => (flow.activityState === "inactive" ? badge("neutral", "Standby") : badge("good", "Active")),
      },
      numberColumn("Unacknowledged", "unackedMsgCount"),
      numberColumn("Acknowledged", "ackedMsgCount"),
      timeColumn("Bound", "bindTime"),
    ],
    empty: placeholder("plug", "No consumer is bound"),
  });

  return [h(Beans, { where: onEndpoint(kind, name) }), h(Card, { title: "Bound consumers" }, flows)];
}

/** @param {{where?: string}} props */
export function Beans({ where }) {
  return h(
    Card,
    { title: "Message-driven beans" },
    h(PagedTable, {
      page: usePagedList(inVpn("activations"), { where }),
      rowKey: "activationName",
      columns: [
        textColumn("Bean", "activationName"),
        !where && { title: "Endpoint", cell: endpointLink },
        {
          title: "State",
          cell: (bean) => [badge(BEAN_TONES[bean.state] ?? "neutral", words(bean.state)), hint(bean.reason)],
        },
        numberColumn("Sessions", "openSessions"),
        numberColumn("Delivered", "deliveredMsgs"),
        numberColumn("Failed", "failedMsgs"),
        can("operate") && buttonColumn(pauseOrResume),
      ],
      empty: placeholder("tray", "No message-driven beans"),
    }),
  );
}

/** @param {Row} row */
export function endpointLink({ endpointType, endpointName }) {
  const { collection } = endpointType === "queue" ? QUEUES : TOPIC_ENDPOINTS;
  return endpointName && h("a", { href: link([collection, endpointName]) }, endpointName);
}

/**
 * Offers to resume each paused bean of an endpoint. Only this server's beans can be resumed from here.
 * @param {{kind: Kind, name: string}} props
 */
export function ResumeBeans({ kind, name }) {
  const path = inVpn("activations");
  const where = `${onEndpoint(kind, name)},state==PAUSED`;
  const { data } = usePolling(() => list(path, { where }), path + where);
  return can("operate") && data?.rows.map(pauseOrResume);
}

/** @param {Row} bean */
function pauseOrResume({ activationName, state }) {
  const action = ["PAUSED", "GIVEN_UP"].includes(state) ? "resume" : "pause";
  async function run() {
    await act(inVpn("activations", activationName), action);
    return `${words(action)}d ${activationName}.`;
  }
  return actionButton(words(action), run);
}
